# Runs your scenarios on GitHub Actions. Save this as .github/workflows/scenarios.yml in your repository.
# Set the repository variable REHOME_URL to the git URL of Rehome, and optionally REHOME_REF to a tag, a branch or a
# full commit hash. Results appear on the summary page of the run; JUnit files and reports are published as an artifact.
# Add --allow-spawn if your scenarios start your own application. If they all do, remove the virtual-time step.
name: scenarios
on:
  push:
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scenarios:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        shard: [1] # [1, 2, 3, 4] divides a large suite among four machines
    env:
      REHOME_URL: ${{ vars.REHOME_URL }}
      REHOME_REF: ${{ vars.REHOME_REF }}
      SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
      SCENARIOS: scenarios
    steps:
      - uses: actions/checkout@v7
      - name: Install Rehome
        id: install
        run: |
          cd "$(mktemp -d)"
          git init -q
          git fetch --depth 1 "${REHOME_URL:?set it to the git URL of Rehome}" "${REHOME_REF:-HEAD}"
          git checkout -q FETCH_HEAD
          scripts/setup --build
          scripts/build
          sudo make -s install
      - name: Run in virtual time
        run: |
          rehome run --challenge "$SCENARIOS" --host=virtual --shard "$SHARD" -j "$(nproc)" --timeout 10m \
            --small-bundles --junit junit-virtual.xml --summary "$GITHUB_STEP_SUMMARY"
      - name: Run in real time
        if: ${{ !cancelled() && steps.install.outcome == 'success' }}
        run: |
          rehome run --challenge "$SCENARIOS" --host=real --speed 5 --shard "$SHARD" -j 4 --timeout 15m --retry-unknown 2 \
            --small-bundles --junit junit-real.xml --summary "$GITHUB_STEP_SUMMARY"
      - name: Publish JUnit and reports
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: rehome-report-${{ matrix.shard }}
          # The copies of scenarios, topologies and databases hold passwords.
          path: |
            rehome-report
            !rehome-report/**/*.lua
            !rehome-report/**/*.db
            junit-*.xml

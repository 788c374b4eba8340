# Runs your pytest tests on GitHub Actions against Rehome as a service container, so the job compiles nothing.
# Push the image from `make image` to your registry, and set the repository variable REHOME_IMAGE to its name.
# For a private image on ghcr.io, give this repository read access to the package. For another registry, set the
# variable REGISTRY_USER and the secret REGISTRY_PASSWORD. For a public image, remove "credentials".
# Save this as .github/workflows/failover.yml in your repository.
name: failover
on:
  push:
  pull_request:

permissions:
  contents: read
  packages: read

jobs:
  failover:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    services:
      rehome:
        image: ${{ vars.REHOME_IMAGE }}
        credentials:
          username: ${{ vars.REGISTRY_USER || github.actor }}
          password: ${{ secrets.REGISTRY_PASSWORD || (startsWith(vars.REHOME_IMAGE, 'ghcr.io/') && github.token) || '' }}
        env:
          REHOME_TOPOLOGY: three-nodes
        ports:
          - 2750:2750
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.13"
      - name: Run the tests
        env:
          CONTAINER: ${{ job.services.rehome.id }}
          PYTHONPATH: ${{ runner.temp }}/rehome/python # for Java, jtapi.jar is beside it
        run: |
          pip install -q pytest
          docker cp "$CONTAINER:/shared" "$RUNNER_TEMP/rehome"
          eval "$(docker exec "$CONTAINER" rehome env --user ivr)"
          pytest
      - name: Write the cluster's report
        if: ${{ failure() }}
        env:
          CONTAINER: ${{ job.services.rehome.id }}
        run: |
          docker exec "$CONTAINER" rehome report report.html
          docker cp "$CONTAINER:/work/report.html" .
      - name: Publish the report
        if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: rehome-report
          path: report.html

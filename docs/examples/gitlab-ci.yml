# Runs your scenarios on GitLab CI. Save this as .gitlab-ci.yml in your repository.
# Set the CI/CD variable REHOME_URL to the git URL of Rehome, and optionally REHOME_REF to a tag, a branch or a full
# commit hash. Merge requests show the JUnit results; reports are published as artifacts.
# Add --allow-spawn if your scenarios start your own application. If they all do, remove the virtual-time step.
default:
  image: debian:13

variables:
  SCENARIOS: scenarios

scenarios:
  stage: test
  # "parallel: 4" divides a large suite among four jobs.
  timeout: 30 minutes
  before_script:
    - |
      apt-get update -q
      apt-get install -qy --no-install-recommends ca-certificates git
      cd "$(mktemp -d)"
      git init -q
      git fetch --depth 1 "${REHOME_URL:?set it to the git URL of Rehome}" "${REHOME_REF:-HEAD}"
      git checkout -q FETCH_HEAD
      scripts/setup --build
      scripts/build install
      cd "$CI_PROJECT_DIR"
  script:
    - shard="${CI_NODE_INDEX:-1}/${CI_NODE_TOTAL:-1}"
    # The real-time step runs even if the virtual-time step fails.
    - |
      rehome run --challenge "$SCENARIOS" --host=virtual --shard "$shard" -j "$(nproc)" --timeout 10m \
        --small-bundles --junit junit-virtual.xml --summary summary.md || status=$?
    - |
      rehome run --challenge "$SCENARIOS" --host=real --speed 5 --shard "$shard" -j 4 --timeout 15m \
        --retry-unknown 2 --small-bundles --junit junit-real.xml --summary summary.md || status=$?
    - exit "${status:-0}"
  artifacts:
    when: always
    expire_in: 1 week
    paths:
      - summary.md
      - rehome-report
      - junit-*.xml
    # The copies of scenarios, topologies and databases hold passwords.
    exclude:
      - rehome-report/**/*.lua
      - rehome-report/**/*.db
    reports:
      junit: junit-*.xml

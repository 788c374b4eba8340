"""The installed package, jar and JUnit example."""
import json
import os
import shutil
import subprocess
import sys
from importlib.metadata import distributions
from importlib.util import find_spec
from pathlib import Path

import pytest

QUICK_JVM = ("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
JUNIT = Path(os.environ.get("JUNIT_DIR", "/usr/share/java"))


def run(*command, cwd=None, status=0, **env):
    done = subprocess.run(command, cwd=cwd, env={**os.environ, "MAKEFLAGS": "", **env}, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert done.returncode == status, done.stdout
    return done.stdout


def check_installation(site, root, work):
    """pytest must find the plugin by itself and pass the manual's first test."""
    [package] = distributions(path=[str(site)])
    assert f"rehome {package.version}\n" == run("rehome", "--version")
    assert (site / "rehome/py.typed").exists()
    manual = (root / "docs/guides/pytest.md").read_text()
    (work / "test_port.py").write_text(manual.split("```python\n")[1].split("```")[0])
    run(sys.executable, "-m", "pytest", "test_port.py", cwd=work, PYTHONPATH=str(site),
        PYTHONDONTWRITEBYTECODE="")
    return package.version


@pytest.mark.stress
def test_pip_installs_offline_and_leaves_the_tree_clean(root, tmp_path):
    if not all(map(find_spec, ("pip", "setuptools", "wheel"))):
        pytest.skip("no pip, setuptools or wheel; scripts/setup --tests installs them")
    source = root / "ctimanager/client/python"
    before = set(source.rglob("*"))
    run(sys.executable, "-m", "pip", "install", "--no-index", "--no-build-isolation",
        "--no-cache-dir", "--target", tmp_path / "site", source)
    assert set(source.rglob("*")) == before
    check_installation(tmp_path / "site", root, tmp_path)


@pytest.mark.stress
def test_make_install_and_uninstall(root, build, tmp_path):
    prefix = tmp_path / "prefix"
    make = ("make", "-sC", root, "-o", "all", "-o", "jtapi", f"B={build}", f"PREFIX={prefix}",
            "LDCONFIG=:")
    run(*make, "install")
    version = check_installation(prefix / "lib/python3/dist-packages", root, tmp_path)
    pom = (prefix / "share/rehome/examples/junit/pom.xml").read_text()
    assert f"<rehome.prefix>{prefix}<" in pom and f"<version>{version}<" in pom
    artifact = f"rehome/maven/rehome/jtapi/{version}/jtapi-{version}"
    for file in ("java/jtapi.jar", f"{artifact}.jar", f"{artifact}.pom"):
        assert (prefix / "share" / file).exists() == (build / "jtapi.jar").exists()
    run(*make, "uninstall")
    assert run("find", ".", "!", "-type", "d", "-o", "-name", "*rehome*", cwd=prefix) == ""


def compile_with_example(root, build, work, *sources):
    """Returns the class path."""
    if not (build / "jtapi.jar").exists() or not (JUNIT / "junit-platform-console.jar").exists():
        pytest.skip("no jtapi.jar or JUnit 5 for the example; see scripts/setup --tests")
    jars = [f"junit-platform-{name}" for name in ("commons", "console", "engine", "launcher",
                                                  "reporting")]
    jars += ["junit-jupiter-api", "junit-jupiter-engine", "opentest4j", "apiguardian-api",
             "picocli", "open-test-reporting-events", "open-test-reporting-schema"]
    path = ":".join([".", f"{build}/jtapi.jar", *(f"{JUNIT}/{name}.jar" for name in jars)])
    run("javac", *(f"-J{option}" for option in QUICK_JVM), "-proc:none", "-cp", path, "-d", ".",
        *sources, *(root / "docs/examples/junit/src").rglob("*.java"), cwd=work)
    return path


def test_junit_is_strict_copies_a_database_and_challenges_each_kind_of_test(root, build, tmp_path):
    shutil.copy(root / "tests/clients/python/Verdicts.java", tmp_path)
    shutil.copy(root / "docs/examples/pytest/answer_calls.py", tmp_path)
    path = compile_with_example(root, build, tmp_path, "Verdicts.java")
    run("rehome", "admin", "create", "lab.db", "--topology", "three-nodes", cwd=tmp_path)
    original = (tmp_path / "lab.db").read_bytes()
    output = run("java", *QUICK_JVM, "-Drehome.challenge=true", "-cp", path,
                 "org.junit.platform.console.ConsoleLauncher", "--select-class=example.Verdicts",
                 "--include-classname=.*", "--details=summary", cwd=tmp_path, status=1)
    assert (tmp_path / "lab.db").read_bytes() == original
    assert " 6 tests failed" in output and " 6 tests successful" in output, output
    for text in ("rehome: refused: 1001 pickup: OPERATION_NOT_ALLOWED",
                 "AssertionError: app:broken ended unexpectedly",
                 "AssertionError: the wait for ProvInServiceEv returned an event from before",
                 "AssertionError: the wait for DeviceInService returned an event from before",
                 "AssertionError: expected 'LineInService', but app:ivr is down",
                 "explores: note: refused: 1001 pickup",
                 "repeats repetition 1 of 1: challenge: depends on 1 of 1 fault",
                 "hasDynamicTests: challenge: depends on 1 of 1 fault",
                 "isAborted: challenge: inconclusive for 1 of 1 fault",
                 "timesOut: challenge: ran out of time for 1 of 1 fault"):
        assert text in output, output
    assert "hasFailingDynamicTest: challenge" not in output, output
    assert len(list((tmp_path / "rehome-report").iterdir())) == 6


def test_a_junit_test_follows_the_clock(root, build, tmp_path):
    shutil.copy(root / "tests/clients/python/Clocks.java", tmp_path)
    path = compile_with_example(root, build, tmp_path, "Clocks.java")
    output = run("java", *QUICK_JVM, "-cp", path, "org.junit.platform.console.ConsoleLauncher",
                 "--select-class=example.Clocks", "--include-classname=.*", cwd=tmp_path)
    assert " 4 tests successful" in output, output


def test_the_junit_example_passes_and_reports_a_failure(root, build, tmp_path):
    (tmp_path / "BrokenTest.java").write_text("""package example;
        class BrokenTest {
            @org.junit.jupiter.api.extension.RegisterExtension
            RehomeCluster cluster = new RehomeCluster("--nodes=1");
            @org.junit.jupiter.api.Test
            void fails() throws Exception { cluster.run("kill", "ccm9"); }
            @org.junit.jupiter.api.BeforeEach
            void refusesAnotherCluster() {
                System.setProperty("rehome.cluster", "other");
                org.junit.jupiter.api.Assertions.assertThrows(IllegalStateException.class,
                        () -> cluster.provider("ivr", "ivr", 1));
                System.clearProperty("rehome.cluster");
            }
        }""")
    (tmp_path / "SlipTest.java").write_text("""package example;
        class Slip {
            @org.junit.jupiter.api.extension.RegisterExtension
            RehomeCluster cluster = new RehomeCluster("--nodes=1");
            @org.junit.jupiter.api.Test
            void passes() throws Exception {
                cluster.run("lock-database");
                cluster.run("kill", "ccm1:ctimanager");
                org.junit.jupiter.api.Assertions.assertTrue(
                        cluster.run("status", "--programs").contains("killed"));
            }
        }""")
    (tmp_path / "Route.java").write_text("""package example;
        import static org.junit.jupiter.api.Assertions.*;
        class Route {
            @org.junit.jupiter.api.extension.RegisterExtension
            RehomeCluster cluster = new RehomeCluster("gateways");
            @org.junit.jupiter.api.Test
            void isTyped() throws Exception {
                cluster.run("admin", "change", "parameter", "callmanager", "CDR Enabled Flag",
                        "--value=True");
                cluster.run("restart", "ccm2:callmanager");
                cluster.run("kill", "ccm1:callmanager");
                cluster.phone("hq-gw").waitForNode("ccm2");
                RehomeCluster.Conversation call =
                        cluster.talk("1002", "95550199", "hq-gw", "5550199");
                assertEquals("1002", call.story().sentCalling);
                assertEquals("hq-gw", cluster.explain(call.story().call).story.gateway);
                assertEquals("ccm2", cluster.node("1002"));
                assertEquals(1, cluster.explain("4999", "1001").story.cause);
                assertTrue(assertThrows(AssertionError.class,
                        () -> cluster.talk("1003", "911", "branch-gw", null))
                        .getMessage().contains("but the call left through hq-gw as 911"));
                assertThrows(AssertionError.class, () -> cluster.talk("1001", "4999"));
                cluster.run("phone", "1001", "hangup");
                cluster.phone("1001").waitForState("IDLE");
                assertEquals("4999", cluster.cdr().get(0).originalCalled);

                RehomeCluster.Traffic calls = cluster.traffic(
                        "2001", "--from=hq-gw", "--per-minute=12", "--talk=1s", "--answer=1s");
                calls.expectServed();
                calls.stop();
                assertEquals("SEP000000002001", calls.ledger().callers.get(0).at);
                assertTrue(calls.ledger().count("served") > 0);
                assertEquals("2002", cluster.talkThrough("1001", "2002", null, "2002")
                        .story().answeredLine);
            }
        }""")
    path = compile_with_example(root, build, tmp_path, "BrokenTest.java", "SlipTest.java",
                                "Route.java")
    output = run("java", *QUICK_JVM, "-cp", path, "org.junit.platform.console.ConsoleLauncher",
                 "--select-package=example", cwd=tmp_path, status=1)
    assert " 2 tests successful" in output and " 1 tests failed" in output, output
    [report] = (tmp_path / "rehome-report").iterdir()
    assert f"Rehome report: {report}" in output and "ccm9" in report.read_text()

    output = run("java", *QUICK_JVM, "-Drehome.challenge=true", "-cp", path,
                 "org.junit.platform.console.ConsoleLauncher", "--select-class=example.Slip",
                 "--include-classname=.*", cwd=tmp_path)
    assert "note: no checked phone or application noticed 'kill ccm1:ctimanager'" in output, output
    assert "note: this test also passes without 'lock_database' (fault 1)" in output, output
    assert "depends on 1 of 2 faults" in output and " 1 tests successful" in output, output

    output = run("java", *QUICK_JVM, "-cp", path, "org.junit.platform.console.ConsoleLauncher",
                 "--select-class=example.Route", "--include-classname=.*", cwd=tmp_path)
    assert " 1 tests successful" in output, output

    # Remotely, BrokenTest asks for another topology. Only the JVM's own directory is in PATH.
    name = ("--cluster", f"junit{os.getpid()}")
    run("rehome", "up", "three-nodes", "--relay", "--relay-at=127.0.0.1:0", "--random-passwords",
        *name)
    try:
        variables = json.loads(run("rehome", "env", "--json", "--user=ivr", *name))
        output = run("java", *QUICK_JVM, "-cp", path,
                     "org.junit.platform.console.ConsoleLauncher", "--select-package=example",
                     cwd=tmp_path, status=1, **variables,
                     PATH=os.path.dirname(os.path.realpath(shutil.which("java"))))
    finally:
        run("rehome", "down", *name)
    assert " 2 tests successful" in output and " 1 tests failed" in output, output
    assert "the test needs 'rehome up --nodes=1'" in output
    assert "kill ccm1:callmanager: " in output and "start app:" not in output, output

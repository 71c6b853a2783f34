#!/usr/bin/env python3
"""Tests report.html in a browser: its figures against summary.json and jobs.csv, and what a reader can do."""

import base64
import json
import os
import re
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from browser import DESKTOP, PHONE, BrowserCase, main
from cluster import meseta
from report_runs import BUSY, SERIAL, Run, two_jobs

FACTORS = {"": 1, "%": 0.01, "ns": 1e-9, "us": 1e-6, "µs": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "min": 60, "h": 3600, "d": 86400}
PANES = ["faults", "utilization", "gpu-cards", "queue", "latency", "shares-by-role", "shares-by-framework", "running", "agents-up",
         "heat-map", "gantt"]
COMMENT = ' # </script><b>é & "x" \\ <!--'
# The colour of a chart's canvas at a place, whose coordinates are from 0 to 1.
PIXEL = """const [id, x, y] = arguments, canvas = document.querySelector(`#${id} canvas`);
    return [...canvas.getContext('2d').getImageData(x * canvas.width, y * canvas.height, 1, 1).data]"""


def amount(text):
    """Returns the value of a text such as `1,200`, `58.3 %` or `4m 23s`, and the size of its last digit."""
    parts = re.findall(r"([\d,]+(?:\.(\d+))?) ?([%a-zµ]*)", text)
    return sum(float(number.replace(",", "")) * FACTORS[unit] for number, _, unit in parts), FACTORS[parts[-1][2]] / 10 ** len(parts[-1][1])


class Reports(BrowserCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.busy = Run(cls.folder / "busy", BUSY)

    def show(self, page):
        self.driver.get(page.as_uri())
        self.until(lambda: bool(self.text("h1")), True)

    def run_and_show(self, scenario, *flags):
        run = Run(self.folder / self._testMethodName, scenario, *flags)
        self.show(run.page)
        return run

    def look_at(self, chart):
        self.script("document.getElementById(arguments[0]).scrollIntoView({block: 'center'})", chart)
        self.until(lambda: self.script("return Boolean(document.querySelector(arguments[0]))", f"#{chart} [data-drawn]"), True)
        self.driver.execute_async_script("requestAnimationFrame(() => requestAnimationFrame(() => requestAnimationFrame(arguments[0])))")

    def legend(self, chart, *choices):
        for choice in choices:
            self.script("""const [id, name] = arguments;
                const option = [...document.querySelectorAll(`#${id} option`)].find(o => o.text === name);
                option.selected = true; option.parentNode.dispatchEvent(new Event('change'))""", chart, choice)
        self.look_at(chart)
        return dict(self.script("""return [...document.querySelectorAll(`#${arguments[0]} .legend button`)]
            .map(button => [button.querySelector('span').textContent, button.querySelector('b').textContent])""", chart))

    def mouse(self, kind, chart, x, y=0.5, **more):
        box = self.script("return document.querySelector(arguments[0]).getBoundingClientRect().toJSON()", f"#{chart} :is(.area, .steps)")
        self.driver.execute_cdp_cmd("Input.dispatchMouseEvent",
                                    {"type": kind, "x": box["x"] + x * box["width"], "y": box["y"] + y * box["height"], **more})

    def drag(self, chart, start, end, **more):
        for kind, x in (("mousePressed", start), ("mouseMoved", end), ("mouseReleased", end)):
            self.mouse(kind, chart, x, button="left", clickCount=1, **more)

    def assert_reads(self, text, value, slack=0):
        shown, digit = amount(text)
        self.assertAlmostEqual(shown, value, delta=digit + slack, msg=text)

    def assert_near(self, text, value):
        self.assertAlmostEqual(amount(text)[0], value, delta=0.006 * value + 1e-6, msg=text)

    def test_preemptions_have_a_headline_and_a_table(self) -> None:
        summary = self.run_and_show(Path("scenarios/lending.yaml").read_text(encoding="utf-8")).summary
        count, work = summary["preemptions"], summary["lost_work"]
        self.assertRegex(self.text("#headlines"), rf"(?i)Preemptions\s*{count}\s*lost work: {100 * work['cpus']:.1f} % of the CPUs")
        self.assertRegex(self.text("#preemptions"), rf"etl\s*{count}\s*{count}\s*{int(work['cpu_seconds']):,}")

    def test_headlines_goals_and_tables_are_those_of_the_summary(self):
        self.show(self.busy.page)
        summary = self.busy.summary
        for label, value in (("Duration", 1800), ("Tasks", summary["tasks"]["submitted"]), ("CPUs used", summary["utilization"]["cpus"]),
                             ("GPUs used", summary["utilization"]["gpus"]), ("Mean wait", summary["waiting_ms"]["mean"] / 1000),
                             ("Mean launch latency", summary["launch_latency_ms"]["mean"] / 1000)):
            self.assert_reads(self.figure(label), value)
        self.assertEqual((self.text("#goals h2"), self.text("#goals li span"), self.text("#goals code")),
                         ("1 of 2 goals missed", "✓ met\n✗ missed", "violations == 0\nwaiting.p99 < 1ms"))
        rows = self.rows("Frameworks", "Framework", "Dominant share", "Submitted", "Lost", "Wait, mean")
        for (name, *cells), framework in zip(rows, summary["frameworks_detail"], strict=True):
            self.assertEqual(name, framework["name"])
            values = framework["dominant_share"], framework["tasks"]["submitted"], framework["tasks"]["lost"]
            for cell, value in zip(cells, (*values, framework["waiting_ms"]["mean"] / 1000)):
                self.assert_reads(cell, value)
        self.assertEqual(self.rows("Why tasks waited", "Reason", "Tasks", "Never launched"),
                         [[group["reason"], str(group["tasks"]), str(group["never_placed"])] for group in summary["waited_for"]])
        figures = dict(self.rows("All figures", "Figure", "Value"))
        self.assertEqual((figures["digest"], figures["events"]), (summary["digest"], f"{summary['events']:,}"))

    def test_lines_have_the_means_and_percentiles_of_the_summary(self):
        self.show(self.busy.page)
        summary = self.busy.summary
        frameworks = {framework["name"]: framework for framework in summary["frameworks_detail"]}
        used = self.legend("utilization")
        for name, key in (("CPUs", "cpus"), ("Memory", "mem"), ("GPUs", "gpus")):
            self.assert_near(used[name], summary["utilization"][key])
        cards = {name: amount(text)[0] for name, text in self.legend("gpu-cards").items()}
        self.assertAlmostEqual(cards["Fragmented"] / (cards["Fragmented"] + cards["Whole cards free"]), summary["gpu_fragmentation"], 2)
        shares, queues = self.legend("shares-by-framework"), self.legend("queue")
        p99s = self.legend("latency", "Waiting time", "p99 by framework")
        for name, framework in frameworks.items():
            self.assert_near(shares[name], framework["dominant_share"])
            self.assert_near(p99s[name], framework["waiting_ms"]["p99"] / 1000)
            # Little's law.
            self.assert_reads(queues[name], framework["tasks"]["submitted"] * framework["waiting_ms"]["mean"] / 1800e3, 0.002)
        for name, text in self.legend("latency", "Launch latency", "All tasks").items():
            self.assert_near(text, summary["launch_latency_ms"][name] / 1000)
        cpus = {"small": 0.5, "large": 3}
        work = sum(cpus[job["workload_name"]] * float(job["execution_time"] or 0) for job in self.busy.jobs() if job["role"] == "lab")
        self.assert_near(self.legend("shares-by-role", "CPUs")["lab"], work / 48 / 1800)

    def test_zoom_and_cursor_are_common_to_all_charts(self):
        self.show(self.busy.page)
        self.assertEqual(self.script("return [...document.querySelectorAll('.pane')].map(pane => pane.closest('section').id)"), PANES)
        self.look_at("utilization")
        self.mouse("mouseMoved", "utilization", 0.4)
        self.until(lambda: self.text(".now:not([hidden])"), "\n".join(["12 min"] * len(PANES)))
        self.drag("utilization", 0.25, 0.5)
        self.until(lambda: self.text("#range"), "7 min 30 s to 15 min")
        self.mouse("mouseMoved", "utilization", -0.05)
        for chart in ("faults", "queue", "gantt"):
            self.look_at(chart)
            self.assertEqual(self.text(f"#{chart} .ticks span").split("\n")[0], "8 min")
        place = self.script("const {left, width} = document.querySelector('#queue .shade').style; return [left, width].map(parseFloat)")
        self.assertEqual([round(part) for part in place], [33, 67])
        self.assert_near(self.legend("agents-up")["Agents up"], 6 - 2 / 3)
        self.mouse("mouseMoved", "agents-up", 0.9)
        self.until(lambda: self.text("#agents-up .legend b"), "5")
        self.drag("agents-up", 0.7, 0.5, modifiers=8)
        self.until(lambda: self.text("#range"), "9 min to 16 min 30 s")
        self.press("-")
        self.until(lambda: self.text("#range"), "5 min 15 s to 20 min 15 s")
        self.click("Show all", "header")
        self.until(lambda: self.text("#range[hidden]"), "0 to 30 min")

    def test_heat_map_gantt_and_distribution_show_three_tasks_in_a_row(self):
        self.run_and_show(SERIAL + "duration: 40s\n")
        self.expected_errors = ["willReadFrequently"]  # Only this test reads pixels.
        self.look_at("heat-map")
        for x, used in ((0.4, "75 %"), (0.9, "0 %")):
            self.mouse("mouseMoved", "heat-map", x)
            self.until(lambda: self.text("#tooltip :is(strong, dd)"), f"only-0000\n{used}")
        self.assertLess(sum(self.script(PIXEL, "heat-map", 0.4, 0.5)) + 200, sum(self.script(PIXEL, "heat-map", 0.9, 0.5)))
        self.look_at("gantt")
        blue = [0x00, 0x72, 0xb2, 255]
        self.assertEqual([self.script(PIXEL, "gantt", x, y) == blue for x, y in ((0.4, 0.7), (0.4, 0.8), (0.8, 0.5))], [True, False, False])
        self.mouse("mouseMoved", "gantt", 0.4)
        self.until(lambda: self.text("#tooltip strong"), "batch/1")
        self.assertRegex(self.text("#tooltip"), r"Waited10(\.\d)? s.*Ran10 sStatefinished")
        self.look_at("waiting-times")
        self.mouse("mouseMoved", "waiting-times", 0.6)
        self.until(lambda: self.text("#tooltip dd"), "33.3 %")

    def test_is_dark_on_a_dark_screen_and_light_and_whole_on_paper(self):
        self.emulate(DESKTOP, "dark")
        self.show(self.busy.page)
        background = "return getComputedStyle(document.body).backgroundColor"
        self.assertEqual(self.script(background), "rgb(17, 21, 26)")
        self.script(f"""addEventListener('beforeprint', () => window.paper = [(() => {{{background}}})(),
            document.querySelectorAll('.pane[data-drawn]').length, document.querySelectorAll('#figures tbody tr').length > 50])""")
        paper = base64.b64decode(self.driver.execute_cdp_cmd("Page.printToPDF", {})["data"])
        self.assertTrue(paper.startswith(b"%PDF"))
        # A second canvas would be printed as a white box over the lines.
        self.assertEqual(self.script("return [...document.querySelectorAll('#queue canvas')].filter(one => one.offsetWidth).length"), 1)
        self.assertEqual(self.script("return window.paper"), ["rgb(255, 255, 255)", len(PANES), True])
        self.until(lambda: self.script(background), "rgb(17, 21, 26)")
        self.emulate(PHONE, "light")
        self.until(lambda: self.script(background), "rgb(245, 246, 248)")
        self.look_at("utilization")
        self.assertEqual(self.script("return document.documentElement.scrollWidth"), PHONE[0])

    def test_texts_stay_text_and_the_policy_allows_only_its_own_scripts(self):
        run = self.run_and_show(SERIAL, "--set", "goals=[]" + COMMENT)
        self.assertIn(COMMENT, self.text("#command"))
        self.assertEqual(self.text("#command *"), "")
        self.assertRegex(self.script("return document.querySelector('meta[http-equiv]').content"),
                         r"^default-src 'none'; script-src( 'sha256-[^']+'){2}; style-src 'sha256-[^']+'; img-src data:;")
        self.assertEqual(self.script("return performance.getEntriesByType('resource')"), [])
        self.assertTrue(re.search(r"Dan Vanderkam.*Permission is hereby granted", run.page.read_text(encoding="utf-8"), re.DOTALL))

    def test_without_dygraphs_it_has_its_tables_and_says_why(self):
        page = self.folder / "plain.html"
        page.write_text(re.sub(r"<script>.*?</script>", "", self.busy.page.read_text(encoding="utf-8"), flags=re.DOTALL), encoding="utf-8")
        self.show(page)
        self.assertIn("libjs-dygraphs", self.text("#no-charts"))
        self.assertEqual(len(self.rows("Frameworks", "Framework")), 4)
        self.look_at("gantt")

    def test_a_large_run_says_what_it_has_joined_and_sampled(self):
        cluster = "name: large\ncluster: [{name: a, count: 600, resources: 'cpus:64;mem:65536'}]\n"
        single = "".join(f"  - {{name: f{n}, role: r{n}, offers: on_demand, batch: {{tasks: {n}, task: {{resources: 'cpus:1;mem:1'}}, "
                         "duration: 10s}}\n" for n in range(1, 15))
        run = self.run_and_show(cluster + "frameworks:\n" + single + """\
  - {name: many, count: 20, offers: on_demand, batch: {tasks: 5100, task: {resources: "cpus:0.1;mem:1"}, duration: 10s}}
""")
        lines = self.legend("shares-by-framework")
        self.assertEqual(list(lines)[-2:], ["many (20 frameworks)", "4 other frameworks"])
        self.assertAlmostEqual(sum(amount(text)[0] for text in lines.values()), run.summary["utilization"]["cpus"], 2)
        self.assertIn("There are 34 frameworks", self.text("#shares-by-framework .about"))
        self.assertRegex(self.text("#latency .about"), r"random sample: \d\d,\d{3} of 102,105 tasks")
        self.assertIn("3 neighbouring agents", self.text("#heat-map .about"))
        self.assertRegex(self.text("#gantt .about"), r"of 102,105 tasks: those on one agent in \d")
        self.assertLess(run.page.stat().st_size, 3e6)

    def test_a_comparison_has_the_figures_of_each_policy(self):
        run = self.run_and_show(BUSY + "policy: {compare_with: [random]}\n")
        used = self.legend("utilization")
        for (name, wait), compared in zip(self.rows("Policies", "Policy", "Wait, mean"), run.summary["runs"], strict=True):
            self.assertEqual(name, compared["allocator"])
            self.assert_reads(wait, compared["summary"]["waiting_ms"]["mean"] / 1000)
            self.assert_near(used[name], compared["summary"]["utilization"]["cpus"])
        self.click_on("//a[.='random']")
        self.shows("#command", "policy.allocator=random")

    def test_a_run_with_real_tasks_has_a_report(self):
        run = self.run_and_show(SERIAL, "--backend", "linux", "--set", "frameworks.batch.batch.duration=200ms")
        self.assertEqual([job["state"] for job in run.jobs()], ["finished"] * 3)
        self.assert_near(self.legend("utilization")["CPUs"], run.summary["utilization"]["cpus"])

    def sections(self) -> list[str]:
        return list(self.script("return [...document.querySelectorAll('section')].map(section => section.id)"))

    def test_each_kind_of_page_has_the_answer_then_its_assumptions_then_a_picture(self) -> None:
        scenario = self.folder / "lossy.yaml"
        scenario.write_text(SERIAL + "losses: [{what: <b>ports are unknown, tasks: 3, errs: optimistic}]\n")
        for number, (sentence, *command) in enumerate([
                ("3 tasks waited 10", "run"), ("Tasks wait ", "run", "--set=policy.compare_with=[random]"),
                ('"agents in only = 3" has the lowest mean task wait time', "sweep", "--vary=cluster.only.count=1,3", "--seeds=1..2"),
                (" fit", "plan", "fit", "--task=cpus:1;mem:1", "--seeds=1")]):
            meseta(*command, scenario, "--out", self.folder / f"kind-{number}")
            self.show(self.folder / f"kind-{number}/report.html")
            self.assertIn(sentence, self.text("#sentence"))
            self.assertEqual(self.script("return [...document.querySelector('main > .title + *').children].map(one => one.id)"),
                             ["sentence", "doubts", "assumptions"])
            self.assertEqual(self.text("#doubts li"), "<b>ports are unknown (3 tasks)")
            self.look_at(self.sections()[1])
            self.assertNotRegex(self.text("h1, h2, option"), r"\w[._]\w")

    def test_a_sweep_marks_the_settings_that_miss_the_goals(self) -> None:
        scenario = self.folder / "marked.yaml"
        scenario.write_text(SERIAL + "goals: [waiting.max < 5s]\n")
        meseta("sweep", scenario, "--vary=cluster.only.count=1..5", "--seeds=1", "--out", self.folder / "marked")
        self.show(self.folder / "marked/report.html")
        self.look_at("chart-1")
        self.assertEqual(self.script("return document.querySelector('#chart-1 .miss').getAttribute('d')").count("M"), 2)
        self.assertIn("Goal: the maximum task wait time is below 5s.", self.text("#assumptions"))

    def test_a_log_of_jobs_is_shown_as_jobs(self) -> None:
        self.run_and_show(two_jobs(self.folder))
        self.expected_errors = ["willReadFrequently"]
        self.assertRegex(self.text("#sentence"), r"^2 jobs waited 5\d(\.\d)? s on average")
        self.assertEqual(self.figure("Jobs"), "2")
        self.assertNotRegex(self.text("#summary"), "(?i)task")
        self.assertEqual(self.sections()[1:7], ["job-queue", "job-waits", "utilization", "heat-map", "gantt", "job-waiting-times"])
        self.assert_reads(self.legend("job-queue")["Waiting"], 0.5, 0.02)
        self.look_at("gantt")
        first, second = ({tuple(self.script(PIXEL, "gantt", x, (row + 0.5) / 8)) for row in range(8)} for x in (0.25, 0.75))
        self.assertEqual((len(second), first & second), (1, set()))

    def test_a_job_that_can_never_run_is_named_and_not_drawn(self) -> None:
        self.run_and_show(two_jobs(self.folder), "--set=cluster.node.count=1")
        self.assertIn("exclude 1 job for which the cluster is too small", self.text("#assumptions"))
        self.assertLess(amount(self.legend("job-waits")["Longest"])[0], 2)

    def test_recorded_waits_and_the_critical_path_are_in_the_summary(self) -> None:
        scenario = two_jobs(self.folder)
        rest = "100 1 -1 -1 1 300 -1 1" + " -1" * 5
        (self.folder / "two.swf").write_text(f"1 0 20 {rest} -1 -1\n2 90 40 {rest} 1 0\n")
        self.run_and_show(scenario)
        self.assertEqual(self.rows("Recorded and simulated", "Of 2 jobs", "Recorded")[0], ["mean wait", "30 s"])
        self.assert_reads(self.figure("Critical path"), 200)
        self.assertRegex(self.text("#assumptions"), r"2 jobs waited 30 s on average.*critical path of 2 jobs")

    def show_figures(self, **fields: object) -> None:
        empty = {"title": "cells", "command": "", "headlines": [], "notes": [], "charts": [], "moreCharts": [], "tables": []}
        data = json.dumps({"kind": "figures", "page": {**empty, **fields}})
        page = self.folder / "cells.html"
        page.write_text(re.sub(r'(?<=id="data">).*?(?=</script>)', data, self.busy.page.read_text(encoding="utf-8"), count=1),
                        encoding="utf-8")
        self.show(page)

    def test_five_and_five_thousand_agents_fit_on_a_screen(self) -> None:
        for count in (5, 5000):
            self.show_figures(agents=[{"name": f"n{n}", "group": f"class {n // 100}", "before": 0.4, "after": 0.5, "note": "",
                                       "fate": "stays" if n % 5 else "goes"} for n in range(count)])
            self.look_at("agent-picture")
            self.assertEqual(self.text("#agent-picture h3"),
                             f"Before: {count:,} agents, 40 % full on average\nAfter: {count * 4 // 5:,} agents, 50 % full on average")
            self.assertLess(self.script("return document.getElementById('agent-picture').offsetHeight"), 800)
            self.assertEqual(self.script("""return [...document.querySelectorAll('#agents-before .goes .solid')]
                .map(path => path.getAttribute('d')).join()""").count("M"), count // 5)
            box = self.script("return document.querySelector('#agents-after .gone').getBoundingClientRect().toJSON()")
            self.driver.execute_cdp_cmd("Input.dispatchMouseEvent", {"type": "mouseMoved", "x": box["x"] + 2, "y": box["bottom"] - 2})
            self.until(lambda: self.text("#tooltip dd"), "class 0\n40 % full\nnot there")

    def test_figures_of_many_cells_can_be_chosen_zoomed_and_sorted(self):
        def chart(kind, lines, steps):
            series = [{"name": f"s{n}", "values": [n + 1] * steps, "lows": [n + 0.5] * steps, "highs": [n + 2] * steps}
                      for n in range(lines)]
            return {"kind": kind, "title": kind, "unit": "seconds", "stepsTitle": "n", "steps": [str(step) for step in range(steps)],
                    "positions": [], "series": series, "goal": 3}
        rows = [["Cell", "Wait"], ["a", "1m 5s"], ["b", "1m 30s"], ["c", "70 s"]] + [[f"x{n}", f"{n:,} ms"] for n in range(9997)]
        self.show_figures(moreCharts=[chart("lines", 24, 1000), chart("bars", 2, 3)], tables=[{"title": "Cells", "rows": rows}])
        self.look_at("more-charts")
        self.assertEqual((self.script("return document.querySelectorAll('.band').length"), self.text(".goal")), (24, "Goal: 3 s"))
        self.drag("more-charts", 0.5, 0.51)
        self.until(lambda: 5 < self.script("return document.querySelector('[data-series] path').getAttribute('d')").count("L") < 15, True)
        self.assertEqual(list(self.legend("more-charts", "bars")), ["s0", "s1"])
        self.mouse("mouseMoved", "more-charts", 0.5)
        self.until(lambda: self.text("#tooltip :is(strong, dd)"), "n: 1\n1 s (500 ms to 2 s)\n2 s (1.5 s to 3 s)")
        self.click("Wait")
        self.click("Wait")
        self.assertEqual(self.rows("Cells", "Cell")[:4], [["b"], ["c"], ["a"], ["x9996"]])


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""The web page shows loans, priorities and victims."""

import browser
from full_cluster import FullCluster, ask


class Preemption(browser.BrowserCase):
    def test_the_page_follows_a_loan_until_it_has_returned(self) -> None:
        cluster = FullCluster(self)
        cluster.quota("urgent", 3, lend=True, priority_max=10)
        batch, urgent = cluster.fill(priority=7), cluster.urgent()
        self.open(cluster.master, "roles")
        for part in ("3 lent", "3 borrowed", "highest priority 10", "without declaring a demand: reports."):
            self.shows("main", part)
        self.screenshot("loans")
        ask(urgent)
        self.shows("main", "lending on")
        self.go("waiting")
        self.until(lambda: self.rows("Waiting tasks", "State"), [["being preempted"]])
        self.shows("main", "where 1 task ('job') must end")
        self.screenshot("victims")
        self.go(f"tasks/{batch.info['id']['value']}/job")
        self.shows("main dl", "0, the maximum for its role (requested 7)")
        self.go("tasks")
        cluster.let_job_end()
        ended = [["preempted", "Preempted to return a loan to the role 'urgent' (reason: container preempted; source: agent)"]]
        self.until(lambda: self.rows("Ended tasks", "State", "Why"), ended)
        self.driver.refresh()
        self.until(lambda: self.rows("Ended tasks", "State", "Why"), ended)


if __name__ == "__main__":
    browser.main()

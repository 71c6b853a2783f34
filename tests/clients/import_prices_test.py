#!/usr/bin/env python3
"""Tests `meseta scenario from --prices`."""

import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from import_case import ImportTest, agent, state

CLUSTER = state([*(agent(name, attributes={"instance_type": kind}) for name, kind in (("a", "m5.big"), ("b", "m5.big"), ("c", "m6.big"))),
                 agent("d")])


class Prices(ImportTest):
    def flags(self, table: str, *more: str) -> tuple[str, ...]:
        return ("--prices", self.write("prices.csv", table), *more)

    def test_a_node_comes_before_its_class_and_its_type(self) -> None:
        table = "name,price\nM5.big,0.5/h\nb,100 per month\n4c-4g,1200/year\nother,on request\n"
        self.assertIn("no price: 1, 'm6.big'", self.imported(CLUSTER, flags=self.flags(table, "--currency", "CHF")))
        self.assertEqual(self.agents("price"), {"a": "0.5/h", "b": "100/month", "c": "", "d": "100/month"})
        self.assertEqual(self.agents("name"), {"a": "m5-big", "b": "m5-big-2", "c": "m6-big", "d": "4c-4g"})
        self.assertIn("currency: CHF\n", self.read())
        self.imported(CLUSTER, flags=self.flags("class,hourly\nm6-big,2\n", "--anonymous"))
        self.assertEqual(self.agents("price")["agent-3"], "2/h")
        self.assertNotIn("big", self.read())

    def test_tables_as_people_save_them(self) -> None:
        for table, price in (("Our prices\r\n\r\nInstance type;vCPUs;EUR/month\r\nm5.big;4;1.234,50\r\nTotal;4;9\r\n", "1234.5/month"),
                             ('"Monthly cost","API name"\n"€1,234.50",m5.big\nWithout tax\n', "1234.5/month"),
                             ("type\tprice per month\nm5.big\t1\u00a0234 €\n", "1234/month"),
                             ("type;price (€/h)\nm5.big;1,536\nx;0,5\n", "1.536/h"),
                             ("InstanceType,Unit,PricePerUnit,Currency\nm5.big,Hrs,1.536,EUR\n", "1.536/h")):
            self.imported(CLUSTER, flags=self.flags(table))
            self.assertEqual(self.agents("price")["a"], price, table)
            self.assertIn("currency: EUR\n", self.read())

    def test_what_is_not_clear_is_refused(self) -> None:
        for table, error in (("m5.big,1\n", "there is no header row"), ("type,price\nm5.big,1\n", "prices.csv:2: .*with a period"),
                             ("type,monthly\nm5.big,1.234\n", "an unambiguous number"),
                             ("type;hourly\nm5.big;1,234\n", "an unambiguous number"),
                             ("type,monthly\nm5.big,-1\n", "a number such"), ("type,monthly\nm5.big,2k\n", "a number such"),
                             ("type,monthly\nm5.big,10000001\n", "at most 10,000,000"), ("type,hourly\nx,1\n", "such as 'm5-big'"),
                             ("type,hourly\nm5.big,1\nm5.big,2\n", "a different price in row 2"),
                             ("type,our price,list price\n", "both have prices"), ("node,hourly\na,$1\nb,€1\n", "currencies are")):
            self.refused(error, CLUSTER, flags=self.flags(table))
        self.refused("EUR and USD", CLUSTER, flags=self.flags("node,USD/h\na,1\n", "--currency", "EUR"))
        self.refused("1 to 16 bytes", CLUSTER, flags=("--currency", "x" * 17))


if __name__ == "__main__":
    unittest.main()

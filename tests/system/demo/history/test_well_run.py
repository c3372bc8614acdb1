"""The demo starts at the real time, so it must look well run at any. test_five_dates.py checks the
same on holidays and at night."""

import datetime

import sample  # It knows where the modules below are.
import ending
from clocks import BEIJING
from members import MemberTest
from well_run import check_well_run


class WellRunAt:
    def test_staff_have_a_handful_of_things_to_do(self):
        check_well_run(self, *sample.start_demo_hub(self.stage))


class MondayMorningTest(WellRunAt, MemberTest):
    begins = datetime.datetime(2027, 1, 18, 8, 10, tzinfo=BEIJING)


class FridayAfternoonTest(WellRunAt, MemberTest):
    begins = datetime.datetime(2027, 3, 26, 16, 40, tzinfo=BEIJING)


class SundayNoonTest(WellRunAt, MemberTest):
    begins = datetime.datetime(2027, 6, 20, 12, 0, tzinfo=BEIJING)


if __name__ == "__main__":
    ending.main()

"""`./yizhan test --long` runs a sample of some tests. Otherwise they run in full."""

import os
import unittest

IS_SAMPLE = os.environ.get("YIZHAN_SAMPLE") == "1"


def take_sample(classes):
    names = os.environ.get("YIZHAN_SAMPLE_CASES", "").split()
    if not IS_SAMPLE or not names:
        return classes
    cases = {case.id().rpartition(".test_")[2]: case for suite in classes for case in suite}
    if unknown := set(names) - set(cases):
        raise LookupError("yizhan_sample names cases that do not exist: %s" % sorted(unknown))
    return unittest.TestSuite(cases[name] for name in names)


class Loader(unittest.TestLoader):
    """For a sample, loads only the cases that yizhan_sample names in the test's CMakeLists.txt."""

    def loadTestsFromModule(self, module, **options):
        return take_sample(super().loadTestsFromModule(module, **options))

    def loadTestsFromNames(self, names, module=None):
        return take_sample(super().loadTestsFromNames(names, module))

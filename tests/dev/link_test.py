"""The server has the optimised copy of each inline function that a hot unit uses (cmake/units.cmake)."""
import collections
import subprocess
import sys
import unittest
from pathlib import Path

BUILD = Path(sys.argv.pop())


def sizes_of_inline_functions(files):
    """Copies that were compiled differently are told apart by their sizes."""
    sizes = collections.defaultdict(set)
    for line in subprocess.check_output(["nm", "--defined-only", "--portability", *files], text=True).splitlines():
        match line.split():
            case [name, "W", _, size]:
                sizes[name].add(size)
    return sizes


def units_of_the_server(heat):
    return [one for one in BUILD.glob(f"CMakeFiles/settled_*.dir/Unity/{heat}_*.o") if "sandbox" not in one.name]


class Server(unittest.TestCase):
    def test_no_cold_copy_replaces_a_hot_one(self):
        hot, cold = (sizes_of_inline_functions(units_of_the_server(heat)) for heat in ("hot", "cold"))
        linked = sizes_of_inline_functions([BUILD / "bin/settled"])
        in_both = [name for name in linked if name in hot and cold.get(name, set()) - hot[name]]
        self.assertGreater(len(in_both), 100)
        self.assertEqual([name for name in in_both if not linked[name] <= hot[name]], [])


if __name__ == "__main__":
    unittest.main()

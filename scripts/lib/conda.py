"""Unpacks packages of conda-forge: conda.py FOLDER CACHE PACKAGE=VERSION..."""

import asyncio
import os
import sys

from rattler import VirtualPackage, install, solve


async def main(folder: str, cache: str, specs: list[str]) -> None:
    records = await solve(["conda-forge"], specs, virtual_packages=VirtualPackage.detect())
    for record in records:
        print(record.name.normalized, record.version)
    await install(records, target_prefix=folder, cache_dir=cache)


asyncio.run(main(sys.argv[1], sys.argv[2], sys.argv[3:]))
# Threads of the library are still running, and can crash the interpreter while it shuts down.
sys.stdout.flush()
os._exit(0)

"""Scrapes the server's metrics as Prometheus would, because serving them is part of its load."""

import asyncio
import re

import httpx

from bench.capacity.crowd import Crowd
from bench.capacity.server import OneServer

_INTERVAL_S = 15
_OVERDUE = re.compile(r"^saferoute_overdue_seconds\S* (\S+)$", re.MULTILINE)


async def scrape(server: OneServer, crowd: Crowd) -> None:
    """Scrape each process in turn until cancelled, and record how far the workers are behind."""
    urls = [f"{each.admin_url}/metrics" for each in server.profile.processes if each.admin_url]
    async with httpx.AsyncClient(timeout=10, trust_env=False) as client:
        while True:
            for url in urls:
                await asyncio.sleep(_INTERVAL_S / len(urls))
                try:
                    page = (await client.get(url)).text
                except httpx.HTTPError as error:
                    crowd.record.failures[f"metrics: {type(error).__name__}"] += 1
                else:
                    crowd.record.overdue_s += map(float, _OVERDUE.findall(page))

"""Judges whether each restart is reported as one, and a rolling restart as one incident."""

from ..logs import epoch_ms
from ..pager.judge import SEVERE
from ..tally import Tally
from ..tool import Json
from ..truth.cluster import Truth
from ..truth.episodes import Episode
from .causes import EARLY_MS, belongs_to


def check(tally: Tally, truth: Truth, episode: Episode, after: Json) -> None:
    for row in truth.actions:
        if row["op"] == "node-start" and episode.begin <= row["t"] <= episode.after:
            node = truth.node_names[row["node"]]
            causes = [
                one.get("cause")
                for one in after["disturbances"]
                if one["nodes"] == [node] and _includes(one["interval"], row["t"])
            ]
            tally.check("restarts", causes == ["restart"], f"{node}: {causes}")
    if episode.name == "rolling_restart":
        titles = [
            one["title"]["en"]
            for one in after["incidents"]
            if one["severity"] in SEVERE and belongs_to(episode, one)
            and epoch_ms(one["interval"]["from"]) <= episode.during
        ]
        is_one = len(titles) == 1 and titles[0].startswith("Rolling restart")
        tally.check("restarts", is_one, " | ".join(titles))


def _includes(interval: Json, moment: int) -> bool:
    return epoch_ms(interval["from"]) - EARLY_MS <= moment <= epoch_ms(interval["to"])

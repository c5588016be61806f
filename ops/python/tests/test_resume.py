"""A job that is restarted with one checkpoint, with real nodes."""
from support import Trainer, differing, until

import starling


def test_a_fresh_member_that_came_first_takes_the_checkpoints_model_buffers_and_progress(group, caplog):
    fresh, resumed, saved = Trainer(seed=1, lr=0), Trainer(seed=2), Trainer(seed=2)
    for trainer in (resumed, saved):
        trainer.model.mask[0] = 7
        for _ in range(5):
            trainer.step()
    state = {"version": 1, "progress": 100_000}
    with starling.join(fresh.model, fresh.optimizer, **group) as first, \
            starling.join(resumed.model, resumed.optimizer, state=state, replace=False, **group) as second:
        assert differing(resumed.model, saved.model) == set()
        assert "were replaced" not in caplog.text
        until(lambda: first.progress() >= 100_000 and not differing(fresh.model, saved.model), fresh.optimizer.step)
        until(lambda: second.progress() >= 100_000)
        until(lambda: "a member joined the group" in caplog.text)

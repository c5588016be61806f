"""Matches the classes of `ImageFolder`s by name. Each numbers its own subfolders, so a missing one shifts the rest."""
from __future__ import annotations

import copy
import sys
from typing import Any, Iterator, Mapping


def class_indices(dataset: Any) -> dict[str, int]:
    """Returns the index of each class in the folders behind a training set; empty if there are none."""
    mappings = [folder.class_to_idx for folder in _folders(dataset)]
    if all(mapping == mappings[0] for mapping in mappings):
        return {name: int(index) for name, index in mappings[0].items()} if mappings else {}
    return {name: index for index, name in enumerate(sorted(set().union(*mappings)))}


def relabelled(dataset: Any, indices: Mapping[str, int], argument: str) -> Any:
    """Returns a Dataset whose folders give these indices. The user's objects do not change."""
    if not indices or all(folder.class_to_idx.items() <= indices.items() for folder in _folders(dataset)):
        return dataset
    data, changed = sys.modules["torch.utils.data"], copy.copy(dataset)
    if isinstance(dataset, data.Subset):
        changed.dataset = relabelled(dataset.dataset, indices, argument)
    elif isinstance(dataset, data.ConcatDataset):
        changed.datasets = [relabelled(each, indices, argument) for each in dataset.datasets]
    elif unknown := sorted(dataset.class_to_idx.keys() - indices.keys()):
        raise ValueError(f"'{argument}' has the class '{unknown[0]}', which the training set lacks: remove its folder, "
                         "or add one for training")
    else:
        changed.target_transform = {index: indices[name] for name, index in dataset.class_to_idx.items()}.get
    return changed


def _folders(dataset: Any) -> Iterator[Any]:
    """Leaves out a folder whose labels the user has changed."""
    data, folder = sys.modules.get("torch.utils.data"), sys.modules.get("torchvision.datasets.folder")
    if data is None or folder is None:
        return
    if isinstance(dataset, (data.Subset, data.ConcatDataset)):
        for each in [dataset.dataset] if isinstance(dataset, data.Subset) else dataset.datasets:
            yield from _folders(each)
    elif (isinstance(dataset, folder.DatasetFolder) and dataset.target_transform is None
          and all(_is_in_folder_of(dataset, *sample) for sample in dataset.samples)):
        yield dataset


def _is_in_folder_of(dataset: Any, path: Any, label: Any) -> bool:
    name = str(path).removeprefix(str(dataset.root)).lstrip("/").partition("/")[0]
    return bool(dataset.class_to_idx.get(name) == label)

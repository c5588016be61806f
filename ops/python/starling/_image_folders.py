"""Matches the classes of `ImageFolder`s by name. Each numbers its own subfolders, so a missing one shifts the rest."""
from __future__ import annotations

import contextlib
import copy
import sys
from typing import Any, Mapping

from ._generators import preserved_generators

_UNUSED_INDEX = 1_000_003


def class_indices(dataset: Any) -> dict[str, int]:
    """Returns the index of each class in the folders behind a training set; empty if there are none."""
    mappings = [folder.class_to_idx for folder in _folders(dataset)]
    if all(mapping == mappings[0] for mapping in mappings):
        return {name: int(index) for name, index in mappings[0].items()} if mappings else {}
    return {name: index for index, name in enumerate(sorted(set().union(*mappings)))}


def relabelled(dataset: Any, indices: Mapping[str, int], argument: str) -> Any:
    """Returns a Dataset whose folders give these indices. The user's objects do not change."""
    folders = [each for each in _folders(dataset) if indices and not each.class_to_idx.items() <= indices.items()]
    if unknown := sorted({name for folder in folders for name in folder.class_to_idx} - indices.keys()):
        raise ValueError(f"'{argument}' has the class '{unknown[0]}', which the training set lacks: remove its folder, "
                         "or add one for training")
    return _with_indices(dataset, folders, indices) if folders else dataset


def _with_indices(dataset: Any, folders: list[Any], indices: Mapping[str, int]) -> Any:
    """Returns a copy, in which everything that refers to the tables of these folders has new ones."""
    replacements: dict[int, Any] = {}
    for folder in folders:
        new = {index: indices[name] for name, index in folder.class_to_idx.items()}
        samples = [(path, new[label]) for path, label in folder.samples]
        tables = {"samples": samples, "imgs": samples, "targets": [label for _, label in samples],
                  "class_to_idx": dict(indices), "classes": sorted(indices, key=indices.__getitem__)}
        replacements |= {id(vars(folder)[name]): table for name, table in tables.items() if name in vars(folder)}
        replacements[id(folder.transform)] = folder.transform  # It need not allow a deep copy.
    return copy.deepcopy(dataset, replacements)


def _folders(dataset: Any, outer: tuple[int, ...] = ()) -> list[Any]:
    """Leaves out a folder whose labels the user has changed. `outer` has the ids of the Datasets around this one."""
    data, module = sys.modules.get("torch.utils.data"), sys.modules.get("torchvision.datasets.folder")
    if data is None or module is None or id(dataset) in outer:
        return []
    if isinstance(dataset, module.DatasetFolder):
        is_own = dataset.target_transform is None and all(_is_in_folder_of(dataset, *each) for each in dataset.samples)
        folders = [dataset] if is_own else []
    else:
        folders = [folder for value in getattr(dataset, "__dict__", {}).values()
                   for each in (value if isinstance(value, (list, tuple)) else [value])
                   if isinstance(each, data.Dataset) for folder in _folders(each, (*outer, id(dataset)))]
    is_plain = type(dataset) in (data.Subset, data.ConcatDataset, module.DatasetFolder, module.ImageFolder)
    return folders if is_plain or all(_passes_labels_on(dataset, folder) for folder in folders) else []


def _passes_labels_on(dataset: Any, folder: Any) -> bool:
    """Whether the user's class returns this folder's label for its first or last sample, and computes no other."""
    with contextlib.suppress(Exception), preserved_generators():
        marked = _with_indices(dataset, [folder], dict.fromkeys(folder.class_to_idx, _UNUSED_INDEX))
        return any(sys.modules["numpy"].asarray(marked[row][-1]) == _UNUSED_INDEX for row in (0, len(marked) - 1))
    return False


def _is_in_folder_of(dataset: Any, path: Any, label: Any) -> bool:
    name = str(path).removeprefix(str(dataset.root)).lstrip("/").partition("/")[0]
    return bool(dataset.class_to_idx.get(name) == label)

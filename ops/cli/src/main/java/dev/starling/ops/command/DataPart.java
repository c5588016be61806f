package dev.starling.ops.command;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;

/** Selects the training, validation or test set on the command line. */
enum DataPart {
  TRAIN,
  VALIDATION,
  TEST;

  DataSet of(DataSplit split) {
    return switch (this) {
      case TRAIN -> split.train();
      case VALIDATION -> split.validation();
      case TEST -> split.test();
    };
  }
}

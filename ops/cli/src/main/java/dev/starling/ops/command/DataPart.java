package dev.starling.ops.command;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.sample.StratifiedHoldOut;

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

  /** Returns the number of this set among a table's rows. */
  int set() {
    return switch (this) {
      case TRAIN -> StratifiedHoldOut.TRAIN;
      case VALIDATION -> StratifiedHoldOut.VALIDATION;
      case TEST -> StratifiedHoldOut.TEST;
    };
  }
}

package dev.starling.site;

import dev.starling.federation.SiteResults;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelDescription;
import java.util.Optional;

/** Writes the files of a site whose formats belong to higher modules. Thread-safe. */
public interface SiteExports {
  /** Writes nothing. */
  SiteExports NONE = (directory, model) -> {};

  /** Adds the model's formats for other programs to a directory that has its parameters. */
  void exportModel(RunDirectory directory, ModelDescription model);

  /** Returns the site's {@code report.html}; empty if this program has no reports. */
  default Optional<String> page(SiteResults results) {
    return Optional.empty();
  }
}

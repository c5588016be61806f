package dev.starling.federation;

import static dev.starling.data.sample.StratifiedHoldOut.TEST;
import static dev.starling.data.sample.StratifiedHoldOut.TRAIN;
import static dev.starling.data.sample.StratifiedHoldOut.VALIDATION;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.frozen.FormerSiteSplit;
import dev.starling.data.sample.HoldOut;
import dev.starling.data.sample.RowCopies;
import dev.starling.data.sample.Screening;
import dev.starling.data.sample.SplitWarnings;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.schema.SiteData;
import dev.starling.data.table.RelatedRows;
import dev.starling.model.ModelTraits;
import dev.starling.run.RunDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Draws a site's validation rows, as a pooled run does.
 *
 * <p>If {@code tabular} chooses its length or its model, a site holds out a tenth of its rows, and
 * otherwise a fifth. It holds out none if it has too few rows, and with another model none if its
 * policy releases no scores; it then follows the other sites.
 *
 * @param rows that share of the table; 0 for none. Whole groups give a slightly different number,
 *     but the site states this one, so that others learn nothing of groups, copies or outliers
 * @param minCount outliers stay among them if fewer persons would be behind a loss
 * @param seed secret, and the same after a restart
 * @param reading the reading version of the release which has begun the run
 * @param asRead the tables before categories were hidden or numbers binned
 */
public record SiteHoldOut(int rows, int minCount, long seed, int reading, SiteData asRead) {

  SiteHoldOut withRows(int newRows) {
    return new SiteHoldOut(newRows, minCount, seed, reading, asRead);
  }

  /**
   * Returns the set of each row. An outlier that validation leaves out counts as a test row.
   *
   * @param all the training rows of {@link #asRead}, as the learner sees them
   * @param findings receives lines
   */
  byte[] parts(RunDescription run, DataSet all, DataSchema schema, SiteFindings findings) {
    if (rows == 0) {
      return new byte[all.size()];
    }
    byte[] parts =
        FormerSiteSplit.appliesTo(reading)
            ? FormerSiteSplit.parts(
                all.size(),
                RowCopies.groups(asRead.train())
                    .filter(any -> ModelTraits.of(run.model()).embedsColumns()),
                rows,
                seed)
            : draw(schema, findings.aboutRows());
    int[] heldOut = HoldOut.rowsOf(VALIDATION, parts);
    List<String> lines = new ArrayList<>();
    byte[] screened = parts.clone();
    Screening.validationOutliers(
            all.subset(heldOut), all.subset(HoldOut.rowsOf(TRAIN, parts)), schema, lines)
        .stream()
        .forEach(index -> screened[heldOut[index]] = TEST);
    if (!hasEnoughPersons(screened)) {
      return parts;
    }
    findings.outliers().addAll(lines);
    return screened;
  }

  /** Returns whether a loss on the validation rows may leave the site. */
  boolean hasEnoughPersons(byte[] parts) {
    return asRead.minCount(minCount).isMetBy(row -> parts[row] == VALIDATION);
  }

  private byte[] draw(DataSchema schema, List<String> findings) {
    DataSet table = asRead.train();
    // A pooled run validates on a tenth, and tests on a fifth.
    boolean isTenth = rows == table.size() / SiteTraining.POOLED_VALIDATION_EVERY;
    StratifiedHoldOut holdOut = new StratifiedHoldOut(table.name(), seed, isTenth, !isTenth);
    int[] clients = new int[table.size()];
    int[] classes = RowCopies.classesOf(table);
    Optional<RelatedRows.Key> key = asRead.groups().key();
    Optional<int[]> copies = key.isPresent() ? Optional.empty() : RowCopies.groups(table);
    byte[] parts;
    if (key.isPresent()) {
      findings.add(key.get().column().note(key.get().times() != null, false));
      parts = key.get().split(holdOut, clients, classes);
    } else if (copies.isPresent()) {
      findings.add(RowCopies.note(copies.get()));
      parts = holdOut.grouped(copies.get(), clients, classes, "");
    } else {
      findings.addAll(SplitWarnings.ofRows(table, schema, "validation"));
      parts = holdOut.stratified(clients, classes);
    }
    for (int row = 0; row < parts.length; row++) {
      parts[row] = parts[row] == TRAIN ? TRAIN : VALIDATION;
    }
    return parts;
  }
}

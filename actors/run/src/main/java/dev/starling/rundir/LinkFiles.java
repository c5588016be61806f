package dev.starling.rundir;

import dev.starling.data.text.CsvText;
import dev.starling.measure.LinkTable;
import java.util.List;

/**
 * Formats the staleness tables as CSV: {@code links.csv} has one row per link, and {@code
 * staleness.csv} has the histogram bins of the plots. An empty cell means unknown. Stateless.
 */
final class LinkFiles {
  private LinkFiles() {}

  /**
   * @param clients each learner's client, for two more columns; empty if the data have no clients
   */
  static String links(LinkTable table, List<String> clients) {
    StringBuilder csv =
        new StringBuilder("source,target,sent,mixed,stalenessMean,lastHeardSeconds");
    csv.append(clients.isEmpty() ? "\n" : ",sourceSite,targetSite\n");
    for (LinkTable.Link link : table.rows()) {
      csv.append(link.source()).append(',').append(link.target()).append(',');
      csv.append(link.sent()).append(',').append(link.mixed()).append(',');
      csv.append(cell(link.staleness())).append(',');
      csv.append(cell(link.lastHeardSeconds()));
      if (!clients.isEmpty()) {
        csv.append(',').append(CsvText.of(clients.get(link.source()), ','));
        csv.append(',').append(CsvText.of(clients.get(link.target()), ','));
      }
      csv.append('\n');
    }
    return csv.toString();
  }

  /** Returns the data dictionary of {@link #links}: name, unit and meaning of each column. */
  static String linksDictionary(LinkTable table, List<String> clients) {
    String rows = table.rows().size() == table.links() ? "all" : "the " + table.rows().size();
    String share = rows.equals("all") ? " " : " stalest of ";
    String origins = table.isOfAllOrigins() ? " links of the run" : " links of tracked origins";
    String which = rows + share + table.links() + origins;
    return """
    name,unit,meaning
    source,learner,"the sender: a tracked origin; this file holds %s"
    target,learner,"the receiver"
    sent,pushes,"handed to the transport whole; 0 in an exchange"
    mixed,pushes,"of these mixed whole"
    stalenessMean,updates,"mean staleness of the target about the source after the burn-in, over all paths; empty: not measured"
    lastHeardSeconds,s,"run time of the last push mixed; empty: never"
    """
            .formatted(which)
        + (clients.isEmpty()
            ? ""
            : "sourceSite,,\"the sender's client\"\ntargetSite,,\"the receiver's client\"\n");
  }

  static String shares(StalenessDetail detail) {
    StringBuilder csv = new StringBuilder("unit,from,to,share,law\n");
    for (int s = 0; s < detail.shares().length; s++) {
      csv.append("updates,").append(s).append(',');
      csv.append(s < detail.shares().length - 1 ? s : "").append(',');
      csv.append(cell(detail.shares()[s])).append(',');
      csv.append(detail.law().length > 0 ? cell(detail.law()[s]) : "").append('\n');
    }
    for (int bin = 0; bin < detail.ages().length; bin++) {
      csv.append("ms,").append(cell(bin * detail.ageBinMs())).append(',');
      csv.append(bin < detail.ages().length - 1 ? cell((bin + 1) * detail.ageBinMs()) : "");
      csv.append(',').append(cell(detail.ages()[bin])).append(",\n");
    }
    return csv.toString();
  }

  private static String cell(double value) {
    return Double.isNaN(value) ? "" : String.valueOf(value);
  }
}

package dev.starling.policy;

import com.typesafe.config.Config;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The content of a site's {@code site.conf}. In a list of names, {@value #ANY} stands for every
 * name.
 *
 * @param submitters names of the certificates with the role submitter that may start a run
 * @param peers names of the certificates with the role site that may receive this site's models
 * @param columns columns that a run may use as features, by their agreed names
 * @param targets columns that a run may predict; {@value #ANY} stands for those of {@code columns}
 * @param models kinds of model, such as {@code mlp}, or exact names, such as {@code mlp:64}
 * @param minRows least number of training rows per learner
 * @param minBatch least batch size
 * @param minSteps least number of SGD steps behind a released model
 * @param minSites least number of sites in a run, including this one
 * @param minCount least number of persons behind a released category, and of rows of each class
 *     behind a released AUC
 * @param releasesEvaluation whether a submitter may have a model of its own scored on the test rows
 * @param releasesVerdict whether the verdict and the personal model's scores may leave
 * @param releasesFindings whether the column of the split, and leaks among the rows, may be named
 * @param requiresApproval whether the site's owner must approve each request by hand
 * @param budget privacy budget of all runs together; if present, every run uses DP-SGD
 * @param declaredPublic figures that may leave without noise, even under differential privacy
 * @param mapping the site's own names, spellings and units; not validated here
 */
public record SitePolicy(
    List<String> submitters,
    List<String> peers,
    List<String> columns,
    List<String> targets,
    List<String> models,
    int minRows,
    int minBatch,
    int minSteps,
    int minSites,
    int minCount,
    boolean releasesStatistics,
    boolean releasesScores,
    boolean releasesEvaluation,
    boolean releasesVerdict,
    boolean releasesFindings,
    boolean requiresApproval,
    Optional<Budget> budget,
    Set<Release> declaredPublic,
    Config mapping) {
  public static final String FILE = "site.conf";
  public static final String ANY = "*";

  /** The policy of a site without a {@value #FILE}. */
  public static final SitePolicy DEFAULT = parse("");

  public SitePolicy {
    submitters = List.copyOf(submitters);
    peers = List.copyOf(peers);
    columns = List.copyOf(columns);
    targets = List.copyOf(targets);
    models = List.copyOf(models);
    declaredPublic = Set.copyOf(declaredPublic);
  }

  /** The (ε, δ) of differential privacy. */
  public record Budget(double epsilon, double delta) {}

  /**
   * Reads {@value #FILE} in a site's directory; without that file, returns the defaults.
   *
   * @throws dev.starling.config.RunConfigException with the file, the line and the key
   */
  public static SitePolicy read(Path siteDirectory) {
    return PolicyReader.read(siteDirectory.resolve(FILE));
  }

  /** Parses the text of a {@value #FILE}. */
  public static SitePolicy parse(String hocon) {
    return PolicyReader.parse(hocon);
  }

  /** Returns the keys of a {@value #FILE} outside its section {@code mapping}. */
  public static List<String> keys() {
    return PolicyReader.KEYS;
  }

  public boolean allowsSubmitter(String name) {
    return allows(submitters, name);
  }

  public boolean allowsPeer(String name) {
    return allows(peers, name);
  }

  public boolean allowsColumn(String name) {
    return allows(columns, name);
  }

  /** Returns whether the owner has named a column, which may then have many categories. */
  public boolean lists(String name) {
    return columns.contains(name) || targets.contains(name);
  }

  public boolean allowsTarget(String name) {
    // Otherwise a run could learn a column that the site withholds by naming it as the target.
    return targets.contains(ANY) ? allowsColumn(name) : targets.contains(name);
  }

  public boolean isPublic(Release release) {
    return declaredPublic.contains(release);
  }

  /**
   * Returns whether a figure may leave the site without noise.
   *
   * @param isPrivateRun whether the run asks for DP-SGD; with a budget, every run counts as private
   */
  public boolean releases(Release release, boolean isPrivateRun) {
    boolean isEnabled =
        switch (release) {
          case ROWS, WARNINGS -> true;
          case STATISTICS -> releasesStatistics;
          case LOSSES, SCORES -> releasesScores;
        };
    return isEnabled && (isPublic(release) || (!isPrivateRun && budget.isEmpty()));
  }

  private static boolean allows(List<String> names, String name) {
    return names.contains(ANY) || names.contains(name);
  }
}

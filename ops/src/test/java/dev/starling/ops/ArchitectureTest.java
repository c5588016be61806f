package dev.starling.ops;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.keys.Keys;
import dev.starling.learning.Learner;
import dev.starling.measure.StalenessGrid;
import dev.starling.measure.StalenessSummary;
import dev.starling.topology.Topology;
import java.time.Clock;
import java.util.Arrays;
import java.util.stream.Stream;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/** Holds the arrows of the house: who may see whom, and which library lives in which room. */
@AnalyzeClasses(
    packages = "dev.starling",
    importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class ArchitectureTest {
  private static final String HOUSE = "dev.starling.";

  /** Where learners run and frames travel. */
  private static final String[] DATA_PLANE = {
    HOUSE + "cluster.measure",
    HOUSE + "cluster.aeron..",
    HOUSE + "cluster.frames",
    HOUSE + "cluster.seal",
    HOUSE + "cluster.lane"
  };

  /** The classes of {@code actors/core}, whether they are read from its jar or its directory. */
  private static final DescribedPredicate<JavaClass> KERNEL =
      DescribedPredicate.describe(
          "are in the kernel",
          type ->
              type.getBaseComponentType()
                  .getSource()
                  .filter(source ->
                      source
                          .getUri()
                          .toString()
                          .matches(".*(/actors/core/target/|/starling-core-).*"))
                  .isPresent());

  @ArchTest
  static final ArchRule kernelShouldHoldOnlyTheLearnerAndWhatItNeeds =
      classes()
          .that(KERNEL)
          .should()
          .resideInAnyPackage(
              Stream.of(
                      "actor",
                      "learning",
                      "learning.settings",
                      "learning.message",
                      "learning.mixing",
                      "learning.push",
                      "learning.exchange",
                      "algorithm",
                      "gossiprate",
                      "version",
                      "topology",
                      "params",
                      "random",
                      "platform",
                      "check")
                  .map(name -> HOUSE + name)
                  .toArray(String[]::new));

  @ArchTest
  static final ArchRule kernelShouldSeeOnlyItself =
      classes()
          .that(KERNEL)
          .should()
          .onlyDependOnClassesThat(
              KERNEL.or(JavaClass.Predicates.resideOutsideOfPackage(HOUSE + ".")));

  @ArchTest
  static final ArchRule kernelShouldKnowOnlyTheCompleteGraph =
      classes()
          .that(KERNEL)
          .and()
          .implement(Topology.class)
          .should()
          .haveSimpleName("CompleteTopology");

  @ArchTest static final ArchRule randomShouldSeeNothingOfOurs = mayOnlySee("random");
  @ArchTest static final ArchRule platformShouldSeeNothingOfOurs = mayOnlySee("platform");

  /** Other code takes the rules of reading from the run, and never chooses former ones. */
  @ArchTest
  static final ArchRule onlyTheMigrationShouldSelectFormerRules =
      noClasses()
          .that()
          .resideOutsideOfPackages(HOUSE + "stored", HOUSE + "config", HOUSE + "keys")
          .should()
          .accessField(Keys.class, "READING")
          .orShould()
          .accessField(Keys.class, "SPLIT_BINS")
          .orShould()
          .accessField(Keys.class, "EXTEND_KNOTS");

  /**
   * TableKeys passes on the version that the migration has set. The others follow a stored schema,
   * or the order of rows on which a site's stored runs depend.
   */
  @ArchTest
  static final ArchRule onlyStoredDataShouldSelectAReadingVersion =
      noClasses()
          .that()
          .haveNameNotMatching(".*[.](ReadingVersion|TableKeys|MappedTable|PartFolder)")
          .should()
          .callConstructor(ReadingVersion.class, int.class)
          .orShould()
          .callMethod(ReadingVersion.class, "before", ReadingRule.class);

  @ArchTest static final ArchRule pythonShouldSeeOnlyThePlatform = mayOnlySee("python", "platform");

  @ArchTest static final ArchRule paramsShouldSeeOnlyThePlatform = mayOnlySee("params", "platform");

  @ArchTest
  static final ArchRule topologyShouldSeeOnlyRandomness = mayOnlySee("topology", "random");

  @ArchTest
  static final ArchRule versionsShouldSeeOnlyWhatHoldsThem =
      mayOnlySee("version", "params", "random");

  @ArchTest
  static final ArchRule algorithmsShouldSeeNoLearner =
      mayOnlySee("algorithm", "params", "random", "topology", "python");

  @ArchTest
  static final ArchRule gossipRatesShouldSeeNoLearner =
      mayOnlySee("gossiprate", "version", "topology", "params");

  @ArchTest
  static final ArchRule learningShouldSeeNeitherModelsNorActors =
      mayOnlySee("learning", "params", "random", "topology", "version", "algorithm", "gossiprate");

  @ArchTest
  static final ArchRule groupsShouldSeeNoHost =
      mayOnlySee("group", "learning", "params", "random", "version", "algorithm", "gossiprate");

  /** The scores of learners include the metrics of their model. */
  @ArchTest
  static final ArchRule measurementShouldStandAboveLearners =
      mayOnlySee("measure", "learning", "model", "params", "version");

  @ArchTest
  static final ArchRule learnersShouldNotSeeTheExactStaleness =
      noClasses()
          .that()
          .areAssignableTo(Learner.class)
          .should()
          .transitivelyDependOnClassesThat()
          .belongToAnyOf(StalenessGrid.class, StalenessSummary.class);

  @ArchTest static final ArchRule dataShouldSeeOnlyRandomness = mayOnlySee("data", "random");

  @ArchTest
  static final ArchRule modelsShouldSeeDataAndParameters =
      mayOnlySee("model", "params", "random", "data", "learning", "algorithm", "python");

  @ArchTest
  static final ArchRule privacyShouldSeeOnlyWhatATaskNeeds =
      mayOnlySee("privacy", "platform", "model", "data", "learning", "params", "random");

  @ArchTest
  static final ArchRule savedModelsShouldSeeModelsAndData =
      mayOnlySee("saved", "model", "data", "python");

  @ArchTest
  static final ArchRule keysShouldSeeOnlyWhatTheyConfigure =
      mayOnlySee("keys", "data", "algorithm", "learning");

  @ArchTest
  static final ArchRule runsShouldBePutTogetherBelowTheHosts =
      mayOnlySee(
          "run",
          "keys",
          "params",
          "random",
          "topology",
          "version",
          "algorithm",
          "gossiprate",
          "learning",
          "measure",
          "model",
          "data",
          "privacy",
          "python",
          "saved");

  @ArchTest
  static final ArchRule actorsShouldKnowNothingOfLearnersInside =
      mayOnlySee("actor", "learning", "params");

  @ArchTest
  static final ArchRule wireShouldSeeFramesAndParameters =
      mayOnlySee("wire", "learning", "params", "version");

  @ArchTest
  static final ArchRule checkpointsShouldSeeStateAndParameters =
      mayOnlySee("checkpoint", "platform", "learning", "params", "version");

  @ArchTest static final ArchRule timelinesShouldSeeNothingOfOurs = mayOnlySee("timeline");

  @ArchTest
  static final ArchRule runDescriptionsAndResultsShouldSeeNoHost =
      noClasses()
          .that()
          .resideInAnyPackage(
              HOUSE + "config",
              HOUSE + "metrics",
              HOUSE + "summary",
              HOUSE + "baseline",
              HOUSE + "rundir",
              HOUSE + "recording")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(HOUSE + "cluster..", HOUSE + "sim..", HOUSE + "ops..");

  /**
   * The protocol of sites reaches time and the network through ports, so it runs in virtual time.
   */
  @ArchTest
  static final ArchRule sitesShouldSeeNoHostSocketOrSystemClock =
      noClasses()
          .that()
          .resideInAPackage(HOUSE + "site..")
          .should()
          .dependOnClassesThat(
              JavaClass.Predicates.resideInAnyPackage(
                      HOUSE + "cluster..",
                      HOUSE + "sim..",
                      HOUSE + "ops..",
                      "akka..",
                      "io.aeron..",
                      "java.net..",
                      "javax.net..",
                      "java.nio.channels..")
                  .or(
                      JavaClass.Predicates.belongToAnyOf(
                          SystemNanoClock.class,
                          SystemEpochClock.class,
                          Clock.class,
                          Thread.class)));

  @ArchTest static final ArchRule kryoShouldSeeNothingOfOurs = mayOnlySee("kryo");

  @ArchTest
  static final ArchRule hostsShouldNotSeeEachOther =
      noClasses()
          .that()
          .resideInAPackage(HOUSE + "cluster..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(HOUSE + "sim..", HOUSE + "ops..");

  @ArchTest
  static final ArchRule simShouldSeeNeitherClusterNorAkka =
      noClasses()
          .that()
          .resideInAPackage(HOUSE + "sim..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              HOUSE + "cluster..", HOUSE + "ops..", HOUSE + "actor..", "akka..", "io.aeron..");

  @ArchTest
  static final ArchRule lanesShouldNotSeeTheControlPlane =
      noClasses()
          .that()
          .resideInAnyPackage(DATA_PLANE)
          .should()
          .dependOnClassesThat(
              JavaClass.Predicates.resideInAPackage(HOUSE + "cluster..")
                  .and(JavaClass.Predicates.resideOutsideOfPackages(DATA_PLANE))
                  .or(JavaClass.Predicates.resideInAPackage("akka.cluster..")));

  @ArchTest
  static final ArchRule nd4jShouldStayInItsRooms =
      roomsOf("org.nd4j..", "params", "model", "model.dl4j", "ops.onnx", "api");

  @ArchTest
  static final ArchRule dl4jShouldStayInItsRoom =
      roomsOf("org.deeplearning4j..", "model.dl4j", "api");

  @ArchTest static final ArchRule onnxShouldStayInItsRoom = roomsOf("onnx..", "ops.onnx");

  @ArchTest
  static final ArchRule blasShouldStayInItsRooms =
      roomsOf("org.bytedeco..", "params", "model", "model.dl4j");

  /**
   * Beside the data plane stands only the bare loop that bounds it, which must share none of it.
   */
  @ArchTest
  static final ArchRule aeronShouldStayInItsRooms =
      roomsOf("io.aeron..", "cluster.aeron..", "cluster.frames", "ops.bench.child");

  @ArchTest
  static final ArchRule parquetShouldStayInItsRoom =
      roomsOf("org.apache.parquet..", "data.parquet");

  @ArchTest
  static final ArchRule kryoLibraryShouldStayInItsRooms =
      roomsOf("com.esotericsoftware..", "kryo", "checkpoint");

  @ArchTest
  static final ArchRule akkaClusterShouldStayInItsRoom = roomsOf("akka.cluster..", "cluster..");

  @ArchTest
  static final ArchRule discoveryLibraryShouldStayInItsRoom =
      roomsOf("javax.jmdns..", "cluster.joining");

  @ArchTest
  static final ArchRule onlyCertificatesShouldUseBouncyCastle =
      roomsOf("org.bouncycastle..", "cluster.tls");

  @ArchTest
  static final ArchRule packagesShouldFormNoCircle =
      slices().matching("dev.starling.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule namesShouldSayTheSubject =
      noClasses()
          .should()
          .resideInAnyPackage("..util..", "..common..", "..impl..", "..helper..", "..helpers..");

  @ArchTest
  static void topLevelClassesShouldHaveDistinctNames(JavaClasses classes) {
    assertThat(
            classes.stream()
                .filter(JavaClass::isTopLevelClass)
                .map(JavaClass::getSimpleName)
                .filter(name -> !name.equals("package-info")))
        .isNotEmpty()
        .doesNotHaveDuplicates();
  }

  /** Leaves out the jars in which lower modules share their test fixtures. */
  static final class NoTestJars implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("-tests.jar");
    }
  }

  private static ArchRule mayOnlySee(String room, String... below) {
    String[] allowed = new String[below.length + 2];
    // Any package may check its arguments.
    allowed[below.length + 1] = HOUSE + "check";
    allowed[0] = HOUSE + room + "..";
    Arrays.setAll(below, i -> HOUSE + below[i] + "..");
    System.arraycopy(below, 0, allowed, 1, below.length);
    return classes()
        .that()
        .resideInAPackage(HOUSE + room + "..")
        .should()
        .onlyDependOnClassesThat(
            new DescribedPredicate<>("are in " + Arrays.toString(allowed) + " or not ours") {
              @Override
              public boolean test(JavaClass seen) {
                return !seen.getPackageName().startsWith(HOUSE)
                    || JavaClass.Predicates.resideInAnyPackage(allowed).test(seen);
              }
            });
  }

  private static ArchRule roomsOf(String library, String... rooms) {
    String[] homes = Arrays.stream(rooms).map(room -> HOUSE + room).toArray(String[]::new);
    return noClasses()
        .that()
        .resideOutsideOfPackages(homes)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(library);
  }
}

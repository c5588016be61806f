package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SiteCodecTest {
  private static final String REQUEST =
      "{'request':{'runId':'r','settings':{'run.updates':'5'},'defaults':{'steps.batch':'8'},"
          + "'sites':[{'name':'a','address':'h:1','rows':40}],'schema':'s','isSchemaDeclared':true,"
          + "'columns':['age'],'start':'P4AAAA==','startSha256':'x','isSealed':true,"
          + "'joiners':['*'],'excluded':['e'],'quorum':3,'waitSeconds':600}}";
  private static final String PROGRESS =
      "{'elapsedNs':1,'updates':2,'steps':3,'pushesSent':4,'pushesMixed':5,'bytesSent':6,"
          + "'bits':8,'waitedNs':9}";
  private static final String STATE =
      "{'phase':'MIXING','isDone':true,'links':2,'leader':'a','vote':['a'],'hasMean':false,"
          + "'endCause':'updates','progress':"
          + PROGRESS
          + ",'validation':{'rows':0,'loss':'NaN','accuracy':0.5},'fault':{'kind':'','text':''}}";
  private static final String SITES =
      "[{'site':'a','progress':"
          + PROGRESS
          + ",'absences':[{'fromMs':1,'toMs':2,'hasReturned':true}],'lastPresentMs':3}]";
  private static final String SCORE =
      "{'rows':5,'loss':0.5,'accuracy':0.8,'rocAuc':0.9,'rmse':'NaN',"
          + "'histogram':{'negatives':[],'positives':[]}}";
  private static final String REPORT =
      "{'site':'a','trainRows':40,'steps':3,'together':"
          + SCORE
          + ",'alone':"
          + SCORE
          + ",'isDataChanged':false,'note':'','privacy':{'epsilon':1.0,'delta':0.5,'budget':2.0,"
          + "'steps':3,'samplingRate':0.25,'noiseMultiplier':4.0,'isRowCountNoisy':true}}";
  private static final String MIX =
      "{'theta':'P4AAAA==','sites':['a'],'withheld':'','modelsDiffer':false}";

  /** One message of each kind in protocol 2, written by hand, with ' for ". */
  private static final List<String> GOLDEN =
      Stream.of(
              "GetStatus {}",
              "Survey " + REQUEST,
              "GetStatistics " + REQUEST,
              "Evaluate " + REQUEST,
              "Outline " + REQUEST,
              "Proposal " + REQUEST,
              "Start {'ticket':'AQI='}",
              "GetOutcome {'runId':'r'}",
              "StopRun {'runId':'r'}",
              "StopSite {'name':'a'}",
              "Done {}",
              "Failure {'fault':{'kind':'disk','text':'t'}}",
              "AwaitingApproval {}",
              "Status {'runId':'r','stalenessTarget':1.0,'states':{'a':"
                  + STATE
                  + "},'others':[{'name':'b','address':'h:2','isConnected':true}]}",
              "Holdings {'rows':40,'statistics':'s','peers':['*'],'minSites':3}",
              "Consent {'warnings':['w']}",
              "Scores {'report':" + REPORT + ",'warnings':['w']}",
              "Running {'state':" + STATE + ",'waitSeconds':600,'sites':" + SITES + "}",
              "Outcome {'report':"
                  + REPORT
                  + ",'model':'logistic','schema':'s','mean':"
                  + MIX
                  + ",'endCause':'updates','warnings':[],'sites':"
                  + SITES
                  + "}",
              "Heartbeat {'runId':'r','ticketSha256':'x','sentNs':1,'echoNs':2,'hearsYou':true,"
                  + "'sentBytes':3,'receivedBytes':4,'state':"
                  + STATE
                  + "}",
              "Push {'runId':'r','sequence':1,'version':2,'integral':0.5,'demand':3,"
                  + "'versions':{'a':2},'offset':0,'sentNs':4,'sentBytes':5,'values':''}\nab\nc",
              "Receipt {'runId':'r','sentNs':1,'sentBytes':2}",
              "Invitation {'runId':'r'}",
              "Ask {'runId':'r','item':'FINAL_MODEL'}",
              "Offer " + REQUEST.replace("'request'", "'runId':'r','submitter':'alice','outline'"),
              "Ticket {'runId':'r','ticket':'AQI='}",
              "FinalModel {'runId':'r','theta':'P4AAAA==','hasMinSteps':true,'isCurrent':false}",
              "Mean {'runId':'r','mix':" + MIX + ",'isDecided':true}",
              "Hello {'protocol':1,'version':'v','cluster':'c','name':'a','address':'h:1'}",
              "Presence {'addresses':['h:2']}",
              "Goodbye {}",
              "CallBack {}",
              "CalledBack {'isReached':true}")
          .map(text -> text.replace('\'', '"'))
          .toList();

  private static final String VOTES = "'votes':[{'site':'a','meanSha256':'x','signature':'AQI='}]";

  /** The same kinds with the keys that 0.5 and 0.6 have added; later keys do not belong here. */
  private static final List<String> ADDED =
      Stream.of(
              "Status {'runId':'r','stalenessTarget':1.0,'states':{'a':"
                  + extended(STATE, "'hasDiverged':true")
                  + "},'others':[],'excluded':['e']}",
              "Scores {'report':" + extended(REPORT, "'modelSha256':'x'") + ",'warnings':[]}",
              extended(golden("Outcome"), "'statedRows':{'a':40}")
                  .replace(REPORT.replace('\'', '"'), extended(REPORT, "'modelSha256':'x'")),
              extended(
                  golden("Heartbeat"),
                  VOTES
                      + ",'nonces':{'a':1},'proofs':[{'site':'b','nonces':[1],'signature':'AQI='}]"),
              extended(golden("Mean"), VOTES))
          .map(text -> text.replace('\'', '"'))
          .toList();

  /** Returns messages that have, between them, every key that Starling 0.6 sends. */
  static Stream<SiteMessage> messagesOfRelease06() {
    return Stream.concat(GOLDEN.stream(), ADDED.stream())
        .map(text -> SiteCodec.decode(bytes(text)));
  }

  private static String golden(String kind) {
    return GOLDEN.stream().filter(text -> text.startsWith(kind + " ")).findFirst().orElseThrow();
  }

  private static String extended(String object, String keys) {
    return object.substring(0, object.length() - 1) + "," + keys + "}";
  }

  private static String recoded(String text) {
    try {
      return new String(SiteCodec.encode(SiteCodec.decode(bytes(text))), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      return malformed + ": " + malformed.getCause();
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static Stream<String> kinds(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type.getSimpleName())
        : Stream.of(type.getPermittedSubclasses()).flatMap(SiteCodecTest::kinds);
  }

  @Test
  void shouldKeepTheWireFormatOfItsProtocol() {
    String advice = "the wire format has changed: raise SiteCodec.PROTOCOL, and update these texts";

    assertThat(SiteCodec.PROTOCOL).isEqualTo(2);
    Stream<String> ofTabular = Stream.of("GetHistograms", "Histograms");
    assertThat(Stream.concat(GOLDEN.stream().map(text -> text.split(" ", 2)[0]), ofTabular))
        .as(advice)
        .hasSameElementsAs(kinds(SiteMessage.class).toList());
    GOLDEN.forEach(text -> assertThat(recoded(text)).as(advice).isEqualTo(text));
    assertThat(
            Arrays.toString(SiteState.Phase.values()) + Arrays.toString(RunMessage.Item.values()))
        .as(advice)
        .isEqualTo(
            "[STARTING, WAITING, TRAINING, MIXING, REPORTING, ENDED, FAULT][OFFER, TICKET, FINAL_MODEL, MEAN]");
  }

  @Test
  void shouldKeepTheKeysThatItHasAdded() {
    ADDED.forEach(text -> assertThat(recoded(text)).isEqualTo(text));
  }

  @Test
  void shouldRequireEveryKeyOfTheFirstBuild() {
    for (String text : GOLDEN) {
      Matcher key = Pattern.compile("\"(\\w\\w+)\":").matcher(text);
      while (key.find()) {
        String renamed = text.substring(0, key.start(1)) + "x" + text.substring(key.start(1));
        assertThatThrownBy(() -> SiteCodec.decode(bytes(renamed)), "%s", renamed)
            .isInstanceOf(IllegalArgumentException.class);
      }
    }
  }

  @Test
  void shouldIgnoreTheKeysOfALaterBuild() {
    for (String text : GOLDEN) {
      assertThat(recoded(text.replaceFirst("\\{", "{\"later\":[{\"x\":null}],").replace(",}", "}")))
          .isEqualTo(text);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Done",
        "Later {}",
        "Invitation {}",
        "Invitation null",
        "Status {\"runId\":\"\",\"stalenessTarget\":1,\"states\":{},\"others\":[],\"excluded\":[null]}",
        "Invitation {\"runId\":null}",
        "Consent {\"warnings\":[null]}"
      })
  void shouldRejectAnIncompleteMessage(String text) {
    assertThatThrownBy(() -> SiteCodec.decode(bytes(text)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void shouldDecodeOrRejectAnyBytes() {
    long seed = 51;
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    List<String> texts = Stream.concat(GOLDEN.stream(), ADDED.stream()).toList();
    int rejected = 0;
    for (int i = 0; i < 5000; i++) {
      SiteMessage message;
      try {
        message = SiteCodec.decode(garble(bytes(texts.get(i % texts.size())), random));
      } catch (IllegalArgumentException malformed) {
        rejected++;
        continue;
      }
      byte[] encoded = SiteCodec.encode(message);
      assertThat(SiteCodec.encode(SiteCodec.decode(encoded))).isEqualTo(encoded);
    }
    assertThat(rejected).isBetween(500, 4900);
  }

  /** Cuts the bytes short, changes one, or replaces a number. */
  static byte[] garble(byte[] bytes, Random random) {
    int at = random.nextInt(bytes.length);
    if (random.nextBoolean()) {
      List<String> numbers =
          List.of(
              "-1",
              "0",
              "2147483647",
              "9223372036854775807",
              "-9223372036854775808",
              "1e999",
              "null");
      String text = new String(bytes, StandardCharsets.ISO_8859_1);
      String number = ":" + numbers.get(random.nextInt(numbers.size()));
      return (text.substring(0, at) + text.substring(at).replaceFirst(":-?[0-9.]+", number))
          .getBytes(StandardCharsets.ISO_8859_1);
    }
    byte[] garbled = Arrays.copyOf(bytes, random.nextInt(8) == 0 ? at + 1 : bytes.length);
    garbled[at] = (byte) random.nextInt();
    return garbled;
  }
}

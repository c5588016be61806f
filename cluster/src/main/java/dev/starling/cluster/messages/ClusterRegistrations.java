package dev.starling.cluster.messages;

import dev.starling.actor.LearnerMessage;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.cluster.aeron.LaneUse;
import dev.starling.cluster.aeron.LinkProbe;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.cluster.churn.LearnerLoss;
import dev.starling.cluster.churn.LearnerReturn;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.churn.UnlistedLosses;
import dev.starling.cluster.files.FileMessage;
import dev.starling.cluster.lane.LearnerChange;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.measure.LearnerUpdates;
import dev.starling.cluster.measure.NodeStrength;
import dev.starling.cluster.measure.OwnProgress;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.SplitKey;
import dev.starling.data.sample.SplitPoints;
import dev.starling.data.schema.PackedSchema;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.group.Mean;
import dev.starling.group.MemberState;
import dev.starling.group.ModelRequest;
import dev.starling.group.ProgressOffset;
import dev.starling.group.TrainerReport;
import dev.starling.kryo.KryoRegistrations;
import dev.starling.kryo.Registry;
import dev.starling.learning.settings.Anneal;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.learning.settings.VersionSettings;
import dev.starling.learning.stage.StageLoad;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.AgeCounts;
import dev.starling.measure.AgeSummary;
import dev.starling.measure.BatchSums;
import dev.starling.measure.ConsensusMoments;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.Lateness;
import dev.starling.measure.LatestRow;
import dev.starling.measure.LearnerActivity;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.LearnerSums;
import dev.starling.measure.LinkPart;
import dev.starling.measure.LinkTotals;
import dev.starling.measure.MeasuredWindow;
import dev.starling.measure.ModelMoments;
import dev.starling.measure.NodeLink;
import dev.starling.measure.NodeMemory;
import dev.starling.measure.NodeOutages;
import dev.starling.measure.NodeReport;
import dev.starling.measure.OwnVersions;
import dev.starling.measure.RowMaxima;
import dev.starling.measure.RunProgress;
import dev.starling.measure.StalenessPart;
import dev.starling.measure.StalenessSum;
import dev.starling.measure.StalenessSummary;
import dev.starling.measure.ValidationPoint;
import dev.starling.measure.WorstModel;
import dev.starling.model.ColumnEmbedding;
import dev.starling.run.AnnealVote;
import dev.starling.run.Checkpoints;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnPlan;
import dev.starling.run.DataPlacement;
import dev.starling.run.NodeCapacity;
import dev.starling.run.PrivacySettings;
import dev.starling.run.RunDescription;
import dev.starling.run.local.LocalPlan;
import dev.starling.run.local.OwnSummary;
import dev.starling.run.shard.TablePlan;
import dev.starling.run.shard.TableTask;
import dev.starling.summary.NodeArrival;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.TransportSummary;

/**
 * The Kryo ids of all control messages. An id must never be reused for another type, so that nodes
 * of different builds cannot mistake one message for another.
 */
public final class ClusterRegistrations implements KryoRegistrations {

  /** Called by the serializer. */
  public ClusterRegistrations() {}

  @Override
  public void register(Registry registry) {
    registerLearners(registry);
    registerGroups(registry);
    registerDescription(registry);
    registerCoordinator(registry);
    registerReporter(registry);
    registerEvents(registry);
    registerStaleness(registry);
    registerFiles(registry);
    registerProbes(registry);
    registerTables(registry);
    registerSync(registry);
  }

  private static void registerFiles(Registry registry) {
    registry
        .record(720, FileMessage.Call.class)
        .record(721, FileMessage.SharedData.class)
        .record(722, FileMessage.Attached.class)
        .record(723, FileMessage.NewerCheckpoint.class)
        .record(724, FileMessage.Store.class)
        .record(725, FileMessage.ListFiles.class)
        .record(726, FileMessage.Listing.class)
        .record(727, FileMessage.FileEntry.class)
        .record(728, FileMessage.ReadFile.class)
        .record(729, FileMessage.FileChunk.class)
        .record(730, FileMessage.AttachmentsAt.class)
        .record(731, FileMessage.SurveyCheckpoints.class)
        .record(732, FileMessage.SurveyPage.class)
        .record(733, FileMessage.Declined.class)
        .record(739, FileMessage.SentData.class)
        .record(734, CheckpointSurvey.class)
        .record(735, CheckpointSurvey.Header.class);
  }

  private static void registerTables(Registry registry) {
    registry
        .record(640, TablePlan.class)
        .record(641, TableTask.class)
        .record(650, TableTask.Survey.class)
        .record(651, TableTask.Predict.class)
        .record(652, TableTask.KeepSample.class)
        .record(655, TableTask.SummarizeOwn.class)
        .enumeration(656, OwnSummary.class)
        .record(657, LocalPlan.class)
        .record(658, PackedSchema.class)
        .record(653, SplitPoints.class)
        .enumeration(654, SplitKey.class)
        .record(647, ColumnEmbedding.Numeric.class)
        .record(648, ColumnEmbedding.Categorical.class)
        .record(642, TableMessage.Execute.class)
        .record(643, TableMessage.Working.class)
        .record(644, TableMessage.Result.class)
        .record(645, CoordinatorMessage.NodeLoading.class)
        .record(646, RunEvent.Loading.class);
  }

  private static void registerProbes(Registry registry) {
    registry
        .record(420, ProbeMessage.GetTicket.class)
        .record(421, ProbeMessage.Receive.class)
        .record(422, ProbeMessage.Send.class)
        .record(423, ProbeMessage.Ticket.class)
        .record(424, ProbeMessage.Result.class)
        .record(425, LinkProbe.Reception.class)
        .record(426, LinkProbe.Plan.class);
  }

  private static void registerGroups(Registry registry) {
    registry
        .record(600, GroupMessage.Heartbeat.class)
        .record(601, GroupMessage.Identity.class)
        .record(602, MemberState.class)
        .record(603, ModelRequest.class)
        .record(604, Mean.class)
        .record(605, GroupMessage.Statistics.class)
        .record(606, GroupMessage.Secret.class)
        .record(607, GroupMessage.Leave.class)
        .record(608, GroupMessage.GetLayout.class)
        .record(609, GroupMessage.Layout.class)
        .record(610, ProgressOffset.class)
        .record(611, TrainerReport.class)
        .record(612, TrainerReport.Metric.class);
  }

  private static void registerLearners(Registry registry) {
    registry
        .enumeration(105, LearnerMessage.Start.class)
        .enumeration(101, LearnerMessage.Step.class)
        .enumeration(102, LearnerMessage.Stop.class);
  }

  private static void registerDescription(Registry registry) {
    registry
        .record(120, RunDescription.class)
        .record(121, RunDescription.Data.class)
        .record(810, SourceSpec.class)
        .record(811, SourceSpec.Option.class)
        .record(122, RunDescription.Limits.class)
        .record(123, RunDescription.Steps.class)
        .record(124, RunDescription.Clock.class)
        .record(125, RunDescription.Gossip.class)
        .record(133, AlgorithmSettings.class)
        .record(252, AlgorithmSettings.Value.class)
        .record(300, OptimizerSettings.class)
        .record(301, StepSchedule.class)
        .record(302, CapacitySettings.Law.class)
        .record(360, ControlSettings.class)
        .record(303, GossipMixingRule.Uniform.class)
        .record(304, GossipMixingRule.AgeWeighted.class)
        .record(305, GossipMixingRule.StalenessWeighted.class)
        .record(306, VersionSettings.class)
        .record(307, DivergenceSettings.class)
        .record(330, UpdateSettings.class)
        .record(331, UpdatePace.class)
        .record(128, RunDescription.Measuring.class)
        .record(129, RunDescription.Faults.class)
        .record(390, PrivacySettings.class)
        .record(136, ChurnPlan.class)
        .record(137, ChurnEvent.class)
        .record(202, Checkpoints.class)
        .record(203, DataPlacement.class)
        .record(204, DataPlacement.Share.class);
  }

  private static void registerCoordinator(Registry registry) {
    registry
        .record(140, CoordinatorMessage.Submit.class)
        .record(141, CoordinatorMessage.EndRun.class)
        .record(396, CoordinatorMessage.ClientsNamed.class)
        .record(146, CoordinatorMessage.Reported.class)
        .record(620, LearnerUpdates.class)
        .record(147, CoordinatorMessage.Scored.class)
        .record(148, CoordinatorMessage.NodeEnded.class)
        .record(190, CoordinatorMessage.GetStatus.class)
        .record(191, CoordinatorMessage.StopNodes.class)
        .record(234, CoordinatorMessage.Follow.class)
        .record(238, CoordinatorMessage.Greet.class)
        .record(241, CoordinatorMessage.Scoring.class)
        .record(254, MessagePart.class)
        .record(192, RunBackup.class)
        .record(193, ClusterStatus.class)
        .record(194, ClusterStatus.NodeStatus.class)
        .record(470, NodeCapacity.class)
        .record(195, NodeDeparture.class)
        .record(196, CoordinatorMessage.Recalled.class)
        .record(198, CoordinatorMessage.Resumed.class)
        .record(199, MembershipEvents.class)
        .record(205, LearnerLoss.class)
        .record(206, LearnerReturn.class)
        .record(207, ResumedLearner.class)
        .record(208, NodeArrival.class)
        .record(209, UnlistedLosses.class)
        .record(210, NodeOutages.class)
        .record(212, NodeLink.class)
        .record(213, TransportSummary.class)
        .record(149, NodeReport.class)
        .record(272, CounterSnapshot.class)
        .record(273, LearnerGauges.class)
        .record(274, ConsensusMoments.class)
        .record(151, LearnerScore.class)
        .record(764, ValidationPoint.class)
        .record(761, Anneal.class)
        .record(762, AnnealVote.class)
        .record(763, CoordinatorMessage.Voted.class)
        .record(270, ModelMoments.class)
        .record(271, LearnerActivity.class)
        .record(152, Route.class)
        .record(790, LaneUse.class)
        .enumeration(450, TransportChoice.class)
        .record(153, CounterTotals.class)
        .record(154, AgeSummary.class)
        .record(155, LearnerDiagnosis.class)
        .record(253, WorstModel.class)
        .record(156, Lateness.class)
        .record(157, NodeMemory.class)
        .record(158, AchievedGossip.class)
        .record(332, AchievedGossip.Anchors.class)
        .record(159, StalenessSummary.class);
  }

  private static void registerReporter(Registry registry) {
    registry
        .record(169, LearnerChange.class)
        .record(170, ReporterMessage.ReadModel.class)
        .record(171, ReporterMessage.Leave.class)
        .record(172, ModelPart.class)
        .record(174, ReporterMessage.Recall.class)
        .record(249, RunSecret.class)
        .record(250, ReporterMessage.Advanced.class)
        .record(251, OwnProgress.class);
  }

  private static void registerEvents(Registry registry) {
    registry
        .record(180, RunEvent.Refused.class)
        .record(255, NodeStrength.class)
        .record(256, StageLoad.class)
        .record(257, RunEvent.Placed.class)
        .record(181, RunEvent.Begun.class)
        .record(182, RunEvent.Progressed.class)
        .record(183, RunEvent.Finished.class)
        .record(184, RunEvent.Failed.class)
        .record(185, RunProgress.class)
        .record(186, RunResult.class)
        .record(187, MeasuredWindow.class)
        .record(188, RunEvent.Departed.class)
        .record(189, RunEvent.Recovered.class)
        .record(211, RunEvent.Arrived.class)
        .record(214, RunEvent.LinkChanged.class)
        .record(235, RunEvent.Following.class)
        .record(236, RunEvent.Unknown.class)
        .record(237, RunEvent.Superseded.class)
        .record(240, RunEvent.Scoring.class);
  }

  private static void registerStaleness(Registry registry) {
    registry
        .record(220, StalenessPart.class)
        .record(221, BatchSums.class)
        .record(222, RowMaxima.class)
        .record(223, LearnerSums.class)
        .record(224, AgeCounts.class)
        .record(225, LatestRow.class)
        .record(226, StalenessSum.class)
        .record(227, ReporterMessage.Recorded.class)
        .record(228, OwnVersions.class)
        .record(229, ReporterMessage.LinkTraffic.class)
        .record(230, LinkTotals.class)
        .record(231, LinkPart.class)
        .record(232, LinksRead.class)
        .record(233, ReporterMessage.ReadLinks.class);
  }

  private static void registerSync(Registry registry) {
    registry
        .record(660, ReporterMessage.Sync.class)
        .record(661, NodePlan.class)
        .record(662, NodePlan.Incoming.class)
        .record(663, NodePlan.Churn.class)
        .record(664, RunOutcome.class)
        .record(665, NodeState.class)
        .record(666, NodeState.Prepared.class)
        .record(667, NodeState.Failure.class)
        .record(668, NodeState.Held.class)
        .record(669, ReporterMessage.ReadState.class)
        .record(670, ReporterMessage.StatePart.class)
        .record(671, RunEvent.Contact.class)
        .record(672, CoordinatorMessage.Receipt.class)
        .record(673, CoordinatorMessage.StepsRefused.class)
        .record(674, RunPart.class)
        .record(675, CoordinatorMessage.Release.class)
        .record(676, ClusterStatus.WaitingRun.class);
  }
}

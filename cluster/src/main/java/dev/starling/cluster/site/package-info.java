/**
 * The strict mode of a node, {@code node --site DIR}: the node trusts neither the submitter nor the
 * coordinator.
 *
 * <p>A run takes these steps, of which only the third involves the coordinator.
 *
 * <ol>
 *   <li>Survey. Each site checks the submitter's signed request against its policy, and answers
 *       with its row count and, unless a schema is declared, its statistics.
 *   <li>Proposal. Each site checks the complete request, reads its table under the agreed schema,
 *       and answers with its warnings. The first site draws the key that encrypts the frames.
 *   <li>Training, as in any run with local data. Told to prepare, a site asks its peers for the
 *       ticket, which is the signed request and the key, and trains by that request alone. A site
 *       that joins or returns later gets the ticket in the same way.
 *   <li>Mixing. The sites fetch each other's final models, and each takes the mean.
 *   <li>Collection. The submitter fetches the mean, and what each policy releases of the reports.
 * </ol>
 *
 * <p>Akka does not tell an actor who sent a message. Every {@link
 * dev.starling.cluster.messages.SiteMessage.Call} is therefore signed, and its answer is encrypted
 * for the signer. Whatever a site tells the coordinator counts as released to the submitter.
 */
package dev.starling.cluster.site;

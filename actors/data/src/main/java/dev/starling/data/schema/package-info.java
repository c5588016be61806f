/**
 * A schema in place of shared rows: how sites that keep their tables agree on one preprocessing.
 *
 * <p>An {@link dev.starling.data.schema.AgreedSchema} is either declared, in a file that {@link
 * dev.starling.data.schema.SchemaDraft} proposes and people edit, or merged by {@link
 * dev.starling.data.schema.SchemaMerge} from each site's {@link
 * dev.starling.data.schema.SiteStatistics}. {@link dev.starling.data.schema.SiteTables} computes
 * those statistics and reads a site's tables under the schema. Warnings and the {@link
 * dev.starling.data.ShareableText} of errors quote no cell, and name only columns of the schema.
 */
package dev.starling.data.schema;

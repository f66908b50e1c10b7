import { accept } from '../schema/accept.js';
import { compareSchemas, nextSchema, type SchemaName, type Version, versionOf } from '../schema/versions.js';
import { partsOfLocation } from '../upgrade/from-3.10/conversions.js';
import { pipelineFrom } from '../upgrade/pipelines.js';
import { TransformError } from '../upgrade/transform.js';
import type { Element } from '../xml/element.js';
import { eachVersion, type Recorded } from './alignment.js';
import type { Side, Versions } from './conflict.js';
import type { Rename, Renames } from './recorded.js';

const schemaOf = (cib: Element): string | undefined => cib.get('validate-with');

/**
 * If a side upgraded the schema, upgrade the other versions too, so that the upgrade's transformations do not count as
 * edits.
 */
export function withCommonSchema(cibs: Versions<Element>): Versions<Element> {
  const mine = schemaOf(cibs.mine);
  const theirs = schemaOf(cibs.theirs);
  const newest = compareSchemas(mine, theirs) > 0 ? mine : theirs;
  const areNumbered = Object.values(cibs).every((cib) => versionOf(schemaOf(cib)) !== undefined);
  if (!areNumbered || compareSchemas(newest, schemaOf(cibs.base)) <= 0) return cibs;
  return eachVersion((version) => upgraded(cibs[version], newest as SchemaName));
}

/**
 * An upgrade replaces a location that has several rules by one for each rule. This applies the recorded renames to them.
 * @param common the result of `withCommonSchema`
 */
export function upgradedRenames(recorded: Recorded, common: Versions<Element>): Recorded {
  const partsOf = (version: Side | 'base', id: string | undefined): (string | undefined)[] => {
    const constraints = common[version].child('configuration')?.child('constraints');
    const parts = id === undefined || !constraints ? [] : partsOfLocation(constraints, id);
    return parts.length > 0 ? parts : [id];
  };
  const translated = (side: Side): Renames | undefined =>
    recorded[side]?.flatMap(([from, to]): Rename[] => {
      const before = partsOf('base', from);
      const after = partsOf(side, to);
      if (to === undefined) return before.map((id) => [id, undefined]);
      if (from === undefined) return after.map((id) => [undefined, id]);
      return before.slice(0, after.length).map((id, at) => [id, after[at]]);
    });
  return { mine: translated('mine'), theirs: translated('theirs') };
}

/** As in `upgrade`, a tree that the next series accepts is not transformed. Validation is left to the commit. */
function upgraded(cib: Element, target: SchemaName): Element {
  if (schemaOf(cib) === target) return cib;
  let tree = cib.clone();
  for (let schema = schemaOf(cib) as SchemaName; schema !== target; schema = nextSchema(schema) as SchemaName) {
    const pipeline = pipelineFrom(schema);
    if (pipeline.length === 0 || accept(tree, versionOf(nextSchema(schema)) as Version).valid) continue;
    try {
      tree = pipeline.reduce((root, { apply }) => apply(root, () => {}), tree);
    } catch (error) {
      if (!(error instanceof TransformError)) throw error;
    }
  }
  return tree.set('validate-with', target);
}

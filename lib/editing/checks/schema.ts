/** Schema validation, in messages that name the object at fault. */

import { ownId } from '../../../cib/references/names.js';
import { referrersIn } from '../../../cib/references/tree.js';
import { CibError, MAX_ERRORS } from '../../../cib/result/error.js';
import { isKnown, versionOf } from '../../../cib/schema/versions.js';
import type { Element } from '../../../cib/xml/element.js';
import { pathOf } from '../../../cib/xml/path.js';
import { enclosingObject, objectName } from '../objects/configured.js';
import type { Workspace } from '../workspace/workspace.js';
import { type CheckFinding, finding } from './finding.js';
import { schemaFaults } from './values.js';

/**
 * Validate a configuration against its schema, and check its references.
 * @returns the errors
 */
export const validate = async (workspace: Pick<Workspace, 'cib'>): Promise<string[]> =>
  (await violationsIn(workspace)).map(({ text }) => text);

/**
 * As `validate`, with the object and the word at fault.
 * @param hasLines the elements' line numbers are those of the user's text
 */
export async function violationsIn(workspace: Pick<Workspace, 'cib'>, hasLines = false): Promise<CheckFinding[]> {
  const { validateConfigured } = await import('../../../cib/schema/validate.js');
  const findings = await validateConfigured(workspace.cib);
  if (findings.length === 0) return [];
  const { retiredOptions } = await import('./retired.js');
  const explained = [
    ...(await duplicateIds(workspace.cib, hasLines)),
    ...schemaFaults(workspace.cib),
    ...retiredOptions(workspace.cib),
    ...missingTargets(workspace.cib),
  ];
  if (explained.length > 0) return explained;
  const owners = new Map([...(workspace.cib.child('configuration')?.walk() ?? [])].map((part) => [pathOf(part), part]));
  return findings.map(({ path, message }) => {
    const element = owners.get(path);
    return {
      ...finding('schema-violation', `${path}: ${message}`),
      object: element && enclosingObject(element)?.id,
      detail: message,
    };
  });
}

/**
 * Skips the check if `current` is invalid too, as an ACL user's partial view can be.
 * @throws CibError if the merge makes the configuration invalid
 */
export async function validateMerge(current: Element, merged: Element): Promise<void> {
  if (!isKnown(merged.get('validate-with'))) return;
  const errors = await validate({ cib: merged });
  if (errors.length === 0 || (await validate({ cib: current })).length > 0) return;
  throw new CibError('schema_validation', 'the merged configuration is invalid; nothing was changed', {}, errors);
}

/** Duplicate ids, for which the schema's own errors are hard to understand. */
async function duplicateIds(cib: Element, hasLines: boolean): Promise<CheckFinding[]> {
  const version = versionOf(cib.get('validate-with'));
  if (version === undefined) return [];
  const { ReferenceIndex } = await import('../../../cib/references/index.js');
  return ReferenceIndex.of(cib, version)
    .repeated()
    .map(({ id, element, first }) => ({
      ...finding('id-duplicate', duplicateText(id, first, element, hasLines)),
      object: enclosingObject(element)?.id,
      word: id,
    }));
}

function duplicateText(id: string, first: Element, second: Element, hasLines: boolean): string {
  const earlier = pathOf(first);
  const later = pathOf(second);
  const lines = hasLines && first.line !== second.line && `lines ${first.line} and ${second.line}`;
  if (lines) return `${lines} have the same id ${id} (${earlier === later ? later : `${earlier} and ${later}`})`;
  return `${later}: the id ${id} is already used by ${earlier === later ? `an earlier ${first.name} beside it` : earlier}`;
}

/** References that the schema would report as unknown IDREFs. */
function missingTargets(cib: Element): CheckFinding[] {
  const ids = new Set([...cib.walk()].map(ownId));
  const counts = new Map<string, number>();
  const found = [...referrersIn(cib)].flatMap(([id, referrers]) =>
    referrers.flatMap((referrer) => {
      const object = ids.has(id) || referrer.name === 'fencing-level' ? undefined : enclosingObject(referrer);
      if (!object) return [];
      const count = counts.get(object.id) ?? 0;
      counts.set(object.id, count + 1);
      if (count >= MAX_ERRORS) return [];
      return {
        ...finding('reference-missing', `${objectName(object)} refers to '${id}', which does not exist`),
        object: object.id,
        word: id,
        isIncomplete: true,
      };
    }),
  );
  const omitted = [...counts]
    .filter(([, count]) => count > MAX_ERRORS)
    .map(([object, count]) => ({
      ...finding('reference-missing', `${object} refers to ${count - MAX_ERRORS} more missing objects`),
      object,
    }));
  return [...found, ...omitted];
}

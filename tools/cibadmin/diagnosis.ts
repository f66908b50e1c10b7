/** What Pacemaker's messages leave out. It follows them on a terminal, and with -V. */

import { Cib } from '../../cib/document/cib.js';
import { perform } from '../../cib/operations/perform.js';
import type { Request } from '../../cib/operations/request.js';
import { whyOutdated } from '../../cib/patch/apply.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { loadEngine } from '../../cib/xpath/select.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { nearest } from '../../lib/command/suggest.js';
import { schemaDiagnosis } from '../../lib/editing/checks.js';
import { matchesOf } from '../../lib/editing/edits.js';

const revisionIn = (cib: Element): string =>
  ['admin_epoch', 'epoch', 'num_updates'].map((name) => cib.get(name) ?? '0').join('.');

const OTHER_REVISION: ReadonlySet<string> = new Set(['old_data', 'diff_resync']);

/**
 * @param error undefined if the request has succeeded, as a deletion does that matches nothing
 * @param cib as it was before the request
 */
export async function diagnosisOf(
  cib: Element,
  request: Request,
  error: CibError | undefined,
  file: string | undefined,
): Promise<string[]> {
  const { operation, xpath, input } = request;
  if (operation === 'patch' && OTHER_REVISION.has(error?.code ?? ''))
    return [`${whyOutdated(error)}. To apply it to any revision, make it with: crm_diff --no-version`];
  if (operation === 'patch' && input?.name !== 'diff')
    return [`Expected a patch, but the input is <${input?.name}>: make one with crm_diff, or use --replace`];
  if (error?.code === 'old_data' && input?.name === 'cib')
    return [
      `The input has revision ${revisionIn(input)}, and the CIB ${revisionIn(cib)}`,
      'To revert the later changes, replace only its <configuration>: --replace --scope configuration',
    ];
  if (error?.code === 'ENXIO' && xpath === undefined && input?.id !== undefined) {
    const ids = [...cib.walk()].flatMap(({ name, id }) => (name === input.name && id) || []);
    const near = nearest(input.id, ids);
    return ids.includes(input.id)
      ? []
      : [`There is no <${input.name} id="${input.id}">${near ? `; did you mean ${near}?` : ''}`];
  }
  if (error?.code === 'schema_validation') {
    const changed = new Cib(cib.clone());
    await perform(changed, request, { now: 0 }).catch(ignoreCibError);
    return schemaDiagnosis(changed.root, input, file);
  }
  if (xpath === undefined || (error && error.code !== 'ENXIO')) return [];
  await loadEngine();
  try {
    if (/^\s*(?:count|sum|string|boolean|name|concat)\(/.test(xpath))
      return ['The expression gives a value, but no nodes: use crm configure xpath show EXPRESSION'];
    matchesOf(cib, xpath);
  } catch (mismatch) {
    if (!(mismatch instanceof CibError)) throw mismatch;
    return [
      mismatch.code === 'ENXIO' ? `The expression matches nothing: ${mismatch.message}` : mismatch.message,
      ...mismatch.details,
    ];
  }
  if (!error || !input) return [];
  const lack = input.id === undefined ? 'has no id' : `names <${input.name} id="${input.id}">, which a match is not`;
  return [
    `The expression matches, but the XML ${lack}: it must have the name and id of the element to change`,
    `To set attributes of every match, run: crm configure xpath set EXPRESSION NAME=VALUE`,
  ];
}

/** The CIB as the user may read it; undefined if that fails. */
export const readableCib = async (client: CibClient): Promise<Element | undefined> =>
  (await client.call({ operation: 'query' }).catch(ignoreCibError))?.output;

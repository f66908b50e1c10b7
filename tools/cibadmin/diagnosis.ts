/** What Pacemaker's messages leave out. It follows them on a terminal, and with -V. */
import { Cib } from '../../cib/document/cib.js';
import { perform } from '../../cib/operations/perform.js';
import type { Request } from '../../cib/operations/request.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { loadEngine } from '../../cib/xpath/select.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { schemaDiagnosis } from '../../lib/editing/checks.js';
import { matchesOf } from '../../lib/editing/edits.js';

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
    return ['The patch was made for another revision. To apply it to any, make it with: crm_diff --no-version'];
  if (error?.code === 'schema_validation') {
    const changed = new Cib(cib.clone());
    await perform(changed, request, { now: 0 }).catch(ignoreCibError);
    return schemaDiagnosis(changed.root, input, file);
  }
  if (xpath === undefined || (error && error.code !== 'ENXIO')) return [];
  await loadEngine();
  try {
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

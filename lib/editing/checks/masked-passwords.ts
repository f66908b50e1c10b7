/** A mask keeps the stored password. Where there is none, the agent would get the mask. */
import { masksWithoutValue } from '../../../cib/operations/masks.js';
import { HIDDEN, RECIPIENT } from '../../../cib/options/secrets.js';
import { liveSource } from '../../clients/cib/client.js';
import { isLabCopy } from '../../os/lab.js';
import { PREVIOUS_READING } from '../../os/previous-release.js';
import { type CheckFinding, findingOn } from './finding.js';
import { deployedCib, type Scope } from './scope.js';

/** Files, snapshots and lab copies may keep their masks. */
export function maskedPasswords(scope: Scope): CheckFinding[] {
  const { workspace, client, settings } = scope;
  const [before, after] = [deployedCib(scope), workspace.cib].map((cib) => cib.child('configuration'));
  if (!before || !after || !liveSource(client) || isLabCopy(settings.env)) return [];
  return masksWithoutValue(before, after, PREVIOUS_READING).map(({ element, name }) => {
    const id = (element.name === RECIPIENT ? undefined : element.parent?.parent?.id) ?? element.parent?.id ?? '';
    const problem = `the value of ${name} is a mask (${HIDDEN}): give the real value`;
    return { ...findingOn(id, 'password-masked', problem), serious: true, object: id, word: name };
  });
}

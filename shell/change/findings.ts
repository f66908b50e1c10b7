/** The findings of a change, as crm shows them. */

import type { CheckFinding, Verification } from '../../lib/editing/checks.js';
import type { Session } from '../session.js';

/** At the prompt, only the plan of the change to the cluster shows these. */
export const isSideEffect = ({ code }: Pick<CheckFinding, 'code'>): boolean => code.startsWith('side-effect');

/** The change is valid, but removes resources that would have to be stopped first. */
export function isOnlyRunning({ violations, findings }: Verification): boolean {
  const errors = [...violations, ...findings].filter(({ level }) => level === 'error');
  return errors.length > 0 && errors.every(({ code }) => code === 'removes-running');
}

export function showVerdict(session: Session, { violations, findings }: Verification): void {
  for (const each of [...violations, ...findings]) session.tell(each);
  if (session.env['METRONOME_LAB'] && findings.some(({ code }) => code === 'fence-device-missing'))
    session.say('info', 'to configure fencing in a lab: crm configure primitive power stonith:fence_lab');
}

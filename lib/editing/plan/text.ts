/** The parts of a plan as text, for the front ends that do not use crm's syntax. */
import { describePatchset } from '../../../cib/patch/describe.js';
import { type Diff, secretChangeText } from './diff.js';

export function diffLines(diff: Diff | undefined): string[] {
  if (!diff) return [];
  const secrets = diff.secrets().flatMap((change) => {
    const text = secretChangeText(change);
    return text === undefined ? [] : `+  # ${change.object}: ${text}`;
  });
  return [...describePatchset(diff.patch()), ...secrets];
}

/** @param option as the user types it */
export const planIdText = (id: string, option: string): string => `Plan id: ${id} (for \`${option}\`)\n`;

import { effectText } from '../editing/impact.js';
import type { MigrationCheck } from './check.js';

const VERDICT_TEXTS: Readonly<Record<MigrationCheck['verdict'], string>> = {
  ready: 'ready to migrate',
  review: 'nothing prevents a migration, but review the differences and warnings first',
  unsupported: 'cannot migrate until the errors are resolved',
};

export function checkLines({ installed, inputs, differences, findings, verdict }: MigrationCheck): string[] {
  const { total, agree, differ, skipped, omitted } = inputs;
  const counts = [`${agree} agree`, `${differ} differ`, ...(skipped > 0 ? [`${skipped} not compared`] : [])];
  const rest = omitted > 0 ? ` (${omitted} older ones omitted)` : '';
  const other = installed ? ` and Pacemaker ${installed}` : '';
  return [
    `Replayed ${total} scheduler ${total === 1 ? 'input' : 'inputs'}${rest} through metronome${other}: ${counts.join(', ')}`,
    ...differences.flatMap(({ input, time, pacemaker, metronome, bySafeguard }) => [
      `${input} (${time.slice(0, 19).replace('T', ' ')} UTC) differs${bySafeguard ? " by one of metronome's safeguards" : ''}:`,
      ...pacemaker.map((effect) => `  only Pacemaker: ${effectText(effect)}`),
      ...metronome.map((effect) => `  only metronome: ${effectText(effect)}`),
    ]),
    ...findings.map(({ level, text }) => `${level.toUpperCase()}: ${text}`),
    `Verdict: ${VERDICT_TEXTS[verdict]}`,
  ];
}

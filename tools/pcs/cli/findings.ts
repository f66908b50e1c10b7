/** pcs's side of a transaction. Its commands refuse by their own validation, so only binding findings refuse. */

import { advisoryChecks, defaultChecks, type FindingCode } from '../../../lib/editing/checks.js';
import type { RemovalPolicy, Reviewer, TransactionSettings } from '../../../lib/editing/transaction.js';
import { USE_FORCE } from '../../../lib/pcsd/report-text.js';
import type { PcsContext } from './context.js';

/** @param changed the objects that the command has edited on purpose; by default, all that differ */
export function settingsFor(
  { env, world, reports, isAboutCluster }: PcsContext,
  removal: RemovalPolicy | undefined,
  changed?: Iterable<string>,
): TransactionSettings {
  const named = changed && new Set([...world.argv, ...reports.mentioned, ...changed]);
  const checks = advisoryChecks(defaultChecks(env), named);
  return { now: () => world.now(), env, checks, acceptsErrors: reports.forced || !isAboutCluster, removal };
}

/** pcs validates these itself. If it has warned, it has done so in its own words. */
const OWN: ReadonlySet<FindingCode> = new Set([
  ...(['agent-missing', 'agent-metadata-invalid', 'parameter-missing', 'parameter-unknown'] as const),
  ...(['parameter-not-unique', 'operation-unknown', 'interval-invalid', 'attribute-unknown', 'value-invalid'] as const),
  ...(['node-unknown', 'constraint-on-member', 'deprecated', 'watchdog-unsafe', 'fence-devices-disabled'] as const),
] satisfies FindingCode[]);

/** A script builds a file step by step, and may expect only pcs's messages. The push verifies the rest. */
const ON_FILES: ReadonlySet<FindingCode> = new Set([
  'side-effect',
  'side-effect-restart',
  'heuristics-unpaired',
  'value-invalid',
  'setting-ignored',
]);

export const reviewerFor = ({ reports, isAboutCluster, world }: PcsContext): Reviewer => ({
  verified({ findings }) {
    const { hasWarned } = reports;
    for (const { code, text, isBinding } of findings) {
      reports.debug(`Finding: ${code}`);
      // pcs reports the stop when it begins.
      if (code === 'removes-running' || (hasWarned && OWN.has(code))) continue;
      if (isBinding && isAboutCluster && !reports.forced) reports.fatal(`${text}, ${USE_FORCE}`);
      // A file may get its fence devices later.
      const isForUser = world.terminal && code !== 'fence-device-missing';
      if (isAboutCluster || isForUser || ON_FILES.has(code)) reports.warning(text);
    }
  },
});

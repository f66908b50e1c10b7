import { dcVersionOf } from '../document/release.js';
import { CibError } from '../result/error.js';
import { compareSchemas, firstOfLatestSeries, isKnown, type SchemaName } from '../schema/versions.js';
import type { Element } from '../xml/element.js';
import type { UpgradeStep } from './step.js';
import { type Upgrade, upgrade, type Validate } from './upgrade.js';

export interface ConfiguredOptions {
  readonly validate?: Validate;
  /** Called for each step, even if the upgrade fails. */
  readonly onStep?: (step: UpgradeStep) => void;
  /** Upgrade as our daemons would, even if Pacemaker 2 runs the cluster now. */
  readonly forOurDaemons?: boolean;
}

/**
 * The CIB as the tools and the scheduler work with it: upgraded if its schema is older than the latest series. A CIB
 * that needs no upgrade, which is the common case, is returned at once.
 * @throws CibError `cib_corrupt` if `validate-with` is missing or unknown; `transform_failed`, with the message for the
 * user, if it cannot be brought to the latest series
 */
export async function upgradeConfigured(
  root: Element,
  { onStep, forOurDaemons = false, ...options }: ConfiguredOptions = {},
): Promise<Upgrade> {
  const given = root.get('validate-with');
  if (!isKnown(given)) throw new CibError('cib_corrupt');
  const minimum = firstOfLatestSeries();
  const current = compareSchemas(given, minimum) >= 0;
  if (current && given !== 'none') return { root, from: given, to: given, log: [] };

  const result =
    !forOurDaemons && dcVersionOf(root)?.startsWith('2.')
      ? await (await import('./pacemaker-2.js')).upgradeAsRunning(root)
      : await upgrade(root, options);
  const log = [...result.log];
  if (current) log.push(VALIDATION_DISABLED);
  for (const step of log) onStep?.(step);
  if (!current) assertReached(result, minimum);
  return { ...result, log };
}

const VALIDATION_DISABLED: UpgradeStep = {
  kind: 'notice',
  level: 'warning',
  text:
    'Schema validation of configuration is disabled (support for validate-with set to "none" is deprecated and ' +
    'will be removed in a future release)',
};

function assertReached({ from, to, failure }: Upgrade, minimum: SchemaName): void {
  const claim = `Cannot upgrade configuration (claiming ${from} schema) to at least ${minimum} because it`;
  const fail = (why: string): never => {
    throw new CibError('transform_failed', `${claim} ${why}`);
  };
  if (failure) fail(`does not validate with any schema from ${from} to the latest`);
  if (compareSchemas(to, minimum) < 0) fail(`would not upgrade past ${to}`);
}

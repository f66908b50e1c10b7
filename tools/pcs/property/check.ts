import { booleanValue } from '../../../cib/options/boolean.js';
import type { OptionType } from '../../../cib/options/option.js';
import { judgeWatchdogTimeout, watchdogSeconds } from '../../../cib/options/watchdog.js';
import { DEFAULTS } from '../../../lib/clients/sbd/node.js';
import { devicesOf, readSettings, settingOf } from '../../../lib/clients/sbd/sysconfig.js';
import { servicesBy } from '../../../lib/os/processes/services.js';
import type { PcsContext } from '../cli/context.js';
import { deprecatedOption, unknownOptions } from '../output/messages.js';
import { listed, plural } from '../output/text.js';
import { localRunner } from '../system/services.js';
import { checkValue, type Form, oneOf, PORT, TIME } from '../validation/checks.js';
import { DURATION, PACEMAKER_BOOLEAN, PERCENTAGE, POSITIVE_SCORE, SCORE } from '../validation/forms.js';
import { secondsIn } from '../validation/values.js';
import { PROPERTIES, READ_ONLY } from './parameters.js';

/** The value format of each option type. Other types accept any text. */
const FORMS: Readonly<Partial<Record<OptionType, Form>>> = {
  boolean: PACEMAKER_BOOLEAN,
  duration: DURATION,
  integer: SCORE,
  nonnegative_integer: POSITIVE_SCORE,
  percentage: PERCENTAGE,
  port: PORT,
  score: SCORE,
  timeout: TIME,
};

const WATCHDOG_TIMEOUTS = ['stonith-watchdog-timeout', 'fencing-watchdog-timeout'];
const FENCING_SWITCHES = ['stonith-enabled', 'fencing-enabled'];

/**
 * Validate property changes; an empty value removes a property.
 * @param set the id of the property set
 * @param configured the names in that set
 */
export async function checkProperties(
  context: PcsContext,
  changes: ReadonlyMap<string, string>,
  set: string,
  configured: readonly string[],
): Promise<void> {
  const { reports } = context;
  const wanted = new Map([...changes].filter(([, value]) => value !== ''));
  for (const { name, deprecated, deprecated_by } of PROPERTIES) {
    if (deprecated && changes.has(name)) reports.warning(deprecatedOption(name, deprecated_by, 'cluster property'));
  }
  const absent = [...changes.keys()].filter((name) => !wanted.has(name) && !configured.includes(name));
  if (absent.length > 0) {
    const [noun, they, are] = ['property', 'it', 'is'].map((word) => plural(absent, word));
    reports.forceableError(
      `Cannot remove ${noun} ${listed(absent)}, ${they} ${are} not present in property set '${set}'`,
    );
  }
  checkKnown(context, changes, wanted);
  for (const { name, type, enum_values, default: usual } of PROPERTIES) {
    const form = enum_values ? oneOf(enum_values) : FORMS[type as OptionType];
    // pcs refuses 0 for a nonnegative integer, but that turns fencing-loop-limit off.
    const allowed = name === 'fencing-loop-limit' ? '0' : usual;
    if (!form || READ_ONLY.includes(name) || wanted.get(name) === allowed) continue;
    const isWatchdog = WATCHDOG_TIMEOUTS.includes(name);
    checkValue(reports, wanted, name, isWatchdog ? TIME : form, { forceable: !isWatchdog });
  }
  for (const name of WATCHDOG_TIMEOUTS) {
    const value = changes.get(name);
    if (value || (value === '' && configured.includes(name))) await checkWatchdogTimeout(context, value);
  }
  const off = FENCING_SWITCHES.filter((name) => booleanValue(wanted.get(name)) === false);
  if (off.length > 0) {
    const settings = off.map((name) => `${name} to ${wanted.get(name)}`).join(' or ');
    reports.warning(
      `Setting property ${settings} leaves the cluster with no enabled means to fence nodes, resulting in the cluster not being able to recover from certain failure conditions`,
    );
  }
  if (changes.has('cluster-name')) {
    reports.error("This command cannot be used for renaming a cluster, use 'pcs cluster rename'");
  }
}

/** Unknown properties can be forced or removed. Read-only ones cannot be changed. */
function checkKnown(
  { reports }: PcsContext,
  changes: ReadonlyMap<string, string>,
  wanted: ReadonlyMap<string, string>,
): void {
  const allowed = PROPERTIES.map(({ name }) => name).filter((name) => !READ_ONLY.includes(name));
  const unknown = [...wanted.keys()].filter((name) => !allowed.includes(name) && !READ_ONLY.includes(name));
  if (unknown.length > 0) reports.forceableError(unknownOptions(unknown, allowed, 'cluster property'));
  const banned = READ_ONLY.filter((name) => changes.has(name));
  if (banned.length > 0) reports.error(unknownOptions(banned, allowed, 'cluster property'));
}

const TIMEOUTS = 'fencing-watchdog-timeout / stonith-watchdog-timeout';

/**
 * Watchdog fencing requires diskless SBD, and a timeout above SBD_WATCHDOG_TIMEOUT.
 * @param value '' removes the property
 */
async function checkWatchdogTimeout(context: PcsContext, value: string): Promise<void> {
  const { reports } = context;
  const seconds = value === '' ? 0 : secondsIn(value);
  // The caller has already reported an invalid duration.
  if (seconds === undefined) return;
  const runner = localRunner(context);
  const { enabled } = await servicesBy(runner).state(undefined, 'sbd');
  if (enabled !== 'enabled') {
    if (seconds > 0) reports.error(`${TIMEOUTS} can only be unset or set to 0 while SBD is disabled`);
    return;
  }
  const settings = await readSettings(runner, undefined);
  if (devicesOf(settings).length > 0) {
    if (seconds > 0)
      reports.forceableError(`${TIMEOUTS} can only be unset or set to 0 while SBD is enabled with devices`);
    return;
  }
  const sbdTimeout = watchdogSeconds(settingOf(settings, 'SBD_WATCHDOG_TIMEOUT')) ?? DEFAULTS.watchdog;
  const verdict = judgeWatchdogTimeout(seconds, sbdTimeout);
  if (seconds === 0) {
    reports.forceableError(`${TIMEOUTS} cannot be unset or set to 0 while SBD is enabled without devices`);
  } else if (verdict === 'too-short' || verdict === 'no-margin') {
    reports.forceableError(
      `The ${TIMEOUTS} must be greater than SBD watchdog timeout '${sbdTimeout}', entered '${value}'`,
    );
  }
}

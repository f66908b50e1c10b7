/** The gate: which findings refuse a change, and what accepts them. See docs/design/transaction.md. */
import { CibError } from '../../../cib/result/error.js';
import { NO_QUORUM, overridesIn } from '../../command/override.js';
import { unknownIdText } from '../../command/suggest.js';
import type { Environment } from '../../os/environment.js';
import { CODES, type FindingCode } from './codes.js';
import { asWarning, type CheckFinding } from './finding.js';

export type WriterKind = 'commit' | 'command' | 'push' | 'routine' | 'file';

const except =
  (...codes: FindingCode[]) =>
  ({ code }: CheckFinding): boolean =>
    !codes.includes(code);

/** pcs creates resources before there is a fence device, and a command does not wait long for metadata. */
const SPARED_IN_COMMANDS: readonly FindingCode[] = ['fence-device-missing', 'agent-metadata-invalid'];

/** The program that has made the XML has judged these, perhaps with `--force`. */
const OF_METADATA: readonly FindingCode[] = [
  'agent-missing',
  'parameter-missing',
  'parameter-unknown',
  'parameter-not-unique',
  'operation-unknown',
];

/** An edit of another setting can resolve these. A draft may pass through them, and its commit decides. */
const OF_OTHER_SETTINGS: readonly FindingCode[] = [
  ...(['fencing-disabled', 'fence-device-missing', 'watchdog-unsafe', 'level-device-invalid'] as const),
  ...(['ordering-cycle', 'colocations-contradict', 'order-not-promotable', 'colocation-without-effect'] as const),
  ...(['attribute-overridden', 'parameter-not-unique', 'move-banned', 'node-unknown', 'node-unfenceable'] as const),
];

const HARMS: readonly FindingCode[] = ['second-copy', 'fences-node', 'watchdog-unsafe', 'password-masked'];

/** Neither force nor an answer accepts a harm, only its override. */
export const isHarm = ({ code }: Pick<CheckFinding, 'code'>): boolean => HARMS.includes(code);

/** Whether an error refuses the writer's change. */
const REFUSES: Readonly<Record<WriterKind, (error: CheckFinding) => boolean>> = {
  commit: () => true,
  command: except(...SPARED_IN_COMMANDS),
  push: except(...SPARED_IN_COMMANDS, ...OF_METADATA),
  routine: ({ code }) => code === 'copy-unfinished',
  file: () => false,
};

export interface GatePolicy {
  readonly writer: WriterKind;
  /** Without it, only the `serious` findings count as errors. */
  readonly strict: boolean;
  /** The change edits a shadow copy. */
  readonly isDraft?: boolean;
  /** Has the overrides, and locates the local daemons if the CIB is live. */
  readonly env: Environment;
}

export const isOverridden = (code: FindingCode, env: Environment): boolean => overridesIn(env).includes(code);

export function overrideProblem(env: Environment): string | undefined {
  const unknown = overridesIn(env).find((code) => code !== NO_QUORUM && !Object.hasOwn(CODES, code));
  return unknown && `--override: ${unknownIdText(['finding'], unknown, Object.keys(CODES))}`;
}

/** @throws CibError `EINVAL` if an override names no finding */
export function checkOverrides(env: Environment): void {
  const problem = overrideProblem(env);
  if (problem !== undefined) throw new CibError('EINVAL', problem);
}

/** Whether a finding refuses a change that is not forced. */
export const blocks = (found: CheckFinding, { writer, strict, env }: GatePolicy): boolean =>
  (found.serious === true || (strict && found.level === 'error')) &&
  REFUSES[writer](found) &&
  !isOverridden(found.code, env);

/** The refusals that stand. */
export const standing = <Found extends CheckFinding>(refusals: readonly Found[], isForced = false): readonly Found[] =>
  isForced ? refusals.filter(isHarm) : refusals;

/** In the relaxed mode, an error that does not block is a warning. As in crmsh, those about agents keep their level. */
export function atPolicyLevel(found: CheckFinding, { strict, isDraft, env }: GatePolicy): CheckFinding {
  if (isOverridden(found.code, env) || (isDraft && OF_OTHER_SETTINGS.includes(found.code)))
    return found.level === 'note' ? found : { ...asWarning(found), serious: false };
  const isOfAgent = found.code === 'agent-metadata-invalid' || OF_METADATA.includes(found.code);
  return strict || found.serious || found.level !== 'error' || isOfAgent ? found : asWarning(found);
}

/** The other writers change single values, so they are told only of what they add, and the CIB manager checks the schema. */
export const reviewsObjects = ({ writer }: GatePolicy): boolean => writer === 'commit';

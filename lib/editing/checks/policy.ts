/** The gate: which findings refuse a change, by the kind of its writer. See docs/design/transaction.md. */
import type { FindingCode } from './codes.js';
import { asWarning, type CheckFinding } from './finding.js';

export type WriterKind = 'commit' | 'command' | 'push' | 'tool' | 'routine' | 'file';

const except =
  (...codes: FindingCode[]) =>
  ({ code }: CheckFinding): boolean =>
    !codes.includes(code);

/** pcs creates resources before there is a fence device, and a command does not wait long for metadata. */
const SPARED_IN_COMMANDS: readonly FindingCode[] = ['fence-device-missing', 'agent-metadata-invalid'];

/** `pcs -f` has judged these while the file was edited, perhaps with `--force`. */
const OF_METADATA: readonly FindingCode[] = [
  'agent-missing',
  'parameter-missing',
  'parameter-unknown',
  'parameter-not-unique',
  'operation-unknown',
];

const FATAL: readonly FindingCode[] = ['watchdog-unsafe', 'fences-node', 'copy-unfinished', 'password-masked'];

/** An edit of another setting can resolve these. A draft may pass through them, and its commit decides. */
const OF_OTHER_SETTINGS: readonly FindingCode[] = [
  ...(['fencing-disabled', 'fence-device-missing', 'watchdog-unsafe', 'level-device-invalid'] as const),
  ...(['ordering-cycle', 'colocations-contradict', 'order-not-promotable', 'colocation-without-effect'] as const),
  ...(['attribute-overridden', 'parameter-not-unique', 'move-banned'] as const),
];

/** Whether an error refuses the writer's change. */
const REFUSES: Readonly<Record<WriterKind, (error: CheckFinding) => boolean>> = {
  commit: () => true,
  command: except(...SPARED_IN_COMMANDS),
  push: except(...SPARED_IN_COMMANDS, ...OF_METADATA),
  tool: ({ code, isOfOption }) => isOfOption === true || FATAL.includes(code),
  routine: ({ code }) => code === 'copy-unfinished',
  file: () => false,
};

export interface GatePolicy {
  readonly writer: WriterKind;
  /** Without it, only the `serious` findings count as errors. */
  readonly strict: boolean;
  /** The change edits a shadow copy. */
  readonly isDraft?: boolean;
}

/** Whether a finding refuses a change that is not forced. */
export const blocks = (found: CheckFinding, { writer, strict }: GatePolicy): boolean =>
  (found.serious === true || (strict && found.level === 'error')) && REFUSES[writer](found);

/** In the relaxed mode, an error that does not block is a warning. As in crmsh, those about agents keep their level. */
export function atPolicyLevel(found: CheckFinding, { strict, isDraft }: GatePolicy): CheckFinding {
  if (isDraft && OF_OTHER_SETTINGS.includes(found.code)) return { ...asWarning(found), serious: false };
  const isOfAgent = found.code === 'agent-metadata-invalid' || OF_METADATA.includes(found.code);
  return strict || found.serious || found.level !== 'error' || isOfAgent ? found : asWarning(found);
}

/** The other writers change single values, so they are told only of what they add, and the CIB manager checks the schema. */
export const reviewsObjects = ({ writer }: GatePolicy): boolean => writer === 'commit';

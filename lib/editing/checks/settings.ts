import type { Element } from '../../../cib/xml/element.js';
import { type AgentCatalog, agentCatalog } from '../../agents/catalog.js';
import type { Environment } from '../../os/environment.js';
import type { CheckFinding } from './finding.js';

export interface CheckSettings {
  /** Locates the local daemons, if the CIB is live. */
  readonly env: Environment;
  readonly agents: AgentCatalog;
  /**
   * When to check against agent metadata: on every change, or only in `verify`. `never` skips all checks of objects.
   */
  readonly frequency: 'always' | 'on-verify' | 'never';
  /** Findings of level `error` block a commit. */
  readonly strict: boolean;
  /** Do not report agents that are not installed. */
  readonly ignoreMissing: boolean;
  /** Deleting or renaming a running resource is an error, as in crmsh. */
  readonly refusesRunning?: boolean;
  /** Omit all problems that a changed object had before, for a command that changes only one of its values. */
  readonly onlyNew?: boolean;
  /** Only binding findings refuse the change. */
  readonly isAdvisory?: boolean;
  /** The CIB that files will replace, if they are checked in an empty configuration. */
  readonly deployed?: Element | undefined;
  /** The `cluster-name` in the files of `apply`, which does not store it. */
  readonly statedClusterName?: string | undefined;
  /** Report a warning for each object, even if many share it. */
  readonly keepsRepeats?: boolean;
  /** The ids that the command names; by default those of all changed objects. Changes to others are side effects. */
  readonly named?: ReadonlySet<string> | undefined;
  /** Asks for `Verdict.notes`, except those of these codes or `CODE:RESOURCE`. */
  readonly notes?: { readonly ignored: readonly string[] };
}

/** crm's default settings, for front ends without user options. */
export const defaultChecks = (env: Environment): CheckSettings => ({
  env,
  agents: agentCatalog(env),
  frequency: 'always',
  strict: true,
  ignoreMissing: false,
});

/** An agent that hangs must not hold up a repair for the sake of a warning. */
const ADVISORY_TIMEOUT_MS = 3000;

/** The settings for a command that writes at once, and only warns of most problems that it adds. */
export const advisoryChecks = (usual: CheckSettings, named: CheckSettings['named']): CheckSettings => ({
  ...usual,
  named,
  onlyNew: true,
  isAdvisory: true,
  agents: agentCatalog(usual.env, ADVISORY_TIMEOUT_MS),
});

/** Whether a finding blocks a commit. */
export const blocks = ({ level, serious }: CheckFinding, { strict }: CheckSettings): boolean =>
  serious === true || (strict && level === 'error');

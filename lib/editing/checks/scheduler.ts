import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { LogEntry, SchedulerFinding } from '../../../cib/cluster/model/finding.js';
import { outermost, withinAll } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { hasMetronomeDc } from '../../../cib/document/release.js';
import { FENCING_CHOICES } from '../../../cib/options/fencing-advice.js';
import { ownId } from '../../../cib/references/names.js';
import { CibError } from '../../../cib/result/error.js';
import type { SchemaFinding } from '../../../cib/schema/finding.js';
import { LATEST_SCHEMA } from '../../../cib/schema/versions.js';
import { remarkText } from '../../../cib/upgrade/report.js';
import type { UpgradeStep } from '../../../cib/upgrade/step.js';
import { configuredPrimitives } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { enclosingObject } from '../objects/configured.js';
import { type CheckFinding, finding } from './finding.js';

/** Receives the results of a verification as they are found. */
export interface Listener {
  /** Schema violations. */
  invalid(findings: readonly SchemaFinding[]): Promise<void> | void;
  /** An error or warning other than a schema violation. */
  fault(finding: CheckFinding): void;
  remark(text: string): void;
  /** Shown at every verbosity. */
  notice(text: string): void;
  log(entry: LogEntry): void;
}

/** Printed after the errors of any unusable configuration, even if they are not schema errors, as in Pacemaker. */
export const FAILED_VALIDATION = 'CIB did not pass schema validation';

/** The overall result. Only errors make a configuration unusable. */
export type Validity = 'valid' | 'doubtful' | 'invalid' | 'no CIB';

/**
 * Verify a CIB: validate it, upgrade it to the latest schema, and run the scheduler on it.
 */
export async function verifyCib(cib: Element, now: number, listener: Listener): Promise<Validity> {
  if (cib.name !== 'cib') {
    listener.remark(`Input is not a CIB (outermost element is ${cib.name} not cib)`);
    return 'no CIB';
  }
  const withStatus = cib.child('status') !== undefined;
  if (!withStatus) cib.append(new Element('status'));
  const verifier = new Verifier(listener);
  const root = (await verifier.validate(cib)) && (await verifier.upgrade(cib));
  if (root) await verifier.schedule(root, now, !withStatus);
  if (verifier.worst === 'invalid') listener.fault(finding('cib-unusable', FAILED_VALIDATION));
  return verifier.worst;
}

/**
 * Verify a schema-valid configuration without its status.
 * @returns the errors and warnings
 */
export async function clusterFindings(cib: Element, now: number): Promise<CheckFinding[]> {
  const findings: CheckFinding[] = [];
  const noop = (): void => {};
  const verifier = new Verifier({
    invalid: noop,
    fault: (found) => findings.push(found),
    remark: noop,
    notice: noop,
    log: noop,
  });
  const root = await verifier.upgrade(cib);
  if (root) await verifier.unpack(root, now);
  return [...new Map(findings.map((found) => [`${found.object} ${found.text}`, found])).values()];
}

/** Names the object that each finding's element is part of. */
function withObjects(findings: readonly SchedulerFinding[], cib: Element): CheckFinding[] {
  const ids = new Set(findings.flatMap(({ id }) => id ?? []));
  const owners = new Map<string | undefined, string | undefined>();
  for (const element of ids.size > 0 ? (cib.child('configuration')?.walk() ?? []) : []) {
    if (ids.has(ownId(element) ?? '')) owners.set(element.id, enclosingObject(element)?.id);
  }
  return findings.map(({ id, option, ...found }) => ({
    ...found,
    object: owners.get(id) ?? id,
    after: option ? [option] : [],
  }));
}

/** The scheduler knows an anonymous clone's primitive or group only from the history, so a constraint on it applies at times. */
function withCloneAdvice(found: CheckFinding, instances: readonly Resource[]): CheckFinding {
  const { code, object, word } = found;
  if (code !== 'constraint-ignored' || object === undefined) return found;
  const instance = instances.find(({ id, xml, unique }) => xml.id === word && id !== word && !unique);
  if (!instance) return found;
  const problem = `the cluster ignores this constraint whenever ${word} has no operation history`;
  return { ...found, text: `${object}: ${problem}; name ${outermost(instance).id} instead` };
}

/** The scheduler's words about a deprecated feature fit any of its uses. */
const namingObject = ({ code, object, text }: CheckFinding): string =>
  code === 'deprecated' && object !== undefined && !text.includes(object) ? `${object}: ${text}` : text;

/** The scheduler's findings, as `crm_verify` reports them. Its errors always block a commit. */
export async function schedulerFindings(cib: Element, now: number): Promise<CheckFinding[]> {
  const resources = cib.child('configuration')?.child('resources');
  const found = (await clusterFindings(cib, now)).map((each) => ({
    ...each,
    text: namingObject(each),
    serious: each.level === 'error',
  }));
  // A cluster without resources needs no fencing yet, so its options may be set in any order.
  // Devices without a target have a check of their own.
  const needsFencing = () =>
    (resources?.elements().length ?? 0) > 0 && !configuredPrimitives(cib).some(({ isFenceDevice }) => isFenceDevice);
  return found.flatMap((each) => {
    if (each.code !== 'fence-device-missing') return each;
    return needsFencing() ? { ...each, ...(hasMetronomeDc(cib) && { hint: FENCING_CHOICES }) } : [];
  });
}

const UNCHECKED: CheckFinding = {
  level: 'warning',
  code: 'deprecated',
  text: "Support for validate-with='none' is deprecated and will be removed in a future release without the possibility of upgrades (manually edit to use a supported schema)",
};

class Verifier {
  worst: 'valid' | 'doubtful' | 'invalid' = 'valid';

  constructor(private readonly listener: Listener) {}

  private fault(finding: CheckFinding): void {
    this.listener.fault(finding);
    if (finding.level === 'error') this.worst = 'invalid';
    else if (this.worst === 'valid') this.worst = 'doubtful';
  }

  /** @returns whether the schema allows it */
  async validate(cib: Element): Promise<boolean> {
    if (cib.get('validate-with') === 'none') {
      this.fault(UNCHECKED);
      return true;
    }
    const { validateConfigured } = await import('../../../cib/schema/validate.js');
    try {
      const findings = await validateConfigured(cib);
      if (findings.length === 0) return true;
      await this.listener.invalid(findings);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.fault(finding('cib-unusable', error.message));
    }
    this.worst = 'invalid';
    return false;
  }

  /** @returns the upgraded configuration, or undefined if the upgrade fails */
  async upgrade(cib: Element): Promise<Element | undefined> {
    const { upgradeConfigured } = await import('../../../cib/upgrade/configured.js');
    if (cib.get('validate-with') === 'none') this.fault(UNCHECKED);
    try {
      const { root } = await upgradeConfigured(cib, {
        forOurDaemons: true,
        onStep: (step) => this.reportUpgradeStep(step),
      });
      return root;
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.fault(finding('cib-unusable', error.message));
      this.listener.remark(
        `The cluster will NOT be able to use this configuration.\nPlease manually update the configuration to conform to the ${LATEST_SCHEMA} syntax.`,
      );
      return undefined;
    }
  }

  /** An upgrade drops settings that the newer schema lacks, which counts as a warning. */
  private reportUpgradeStep(step: UpgradeStep): void {
    const text = remarkText(step).trimEnd();
    if (text !== '') this.listener.notice(text);
    if (step.kind === 'change' && step.level === 'warning' && this.worst === 'valid') this.worst = 'doubtful';
  }

  private async logActions(cluster: Cluster): Promise<void> {
    const { changeLog } = await import('../../scheduler/graph/summary.js');
    for (const text of changeLog(cluster.changes))
      this.listener.log({ level: 'notice', source: 'log_list_item', text: `Actions: ${text}` });
  }

  /** Reports each use of a deprecated feature, of which the log has only the first. */
  async unpack(root: Element, now: number): Promise<void> {
    const [{ checkRecurring }, { checkOperationSettings }, { primitivesIn }] = await Promise.all([
      import('../../scheduler/actions/recurring.js'),
      import('../../../cib/cluster/operations/meta.js'),
      import('../../../cib/cluster/kinds/status.js'),
    ]);
    await this.run(root, now, true, (cluster) => {
      // crm_verify checks operations while scheduling actions, which needs a status.
      const primitives = cluster.resources.flatMap((resource) => [...primitivesIn(resource)]);
      for (const primitive of new Map(primitives.map((instance) => [instance.xml.id, instance])).values()) {
        checkRecurring(primitive);
        checkOperationSettings(primitive);
      }
      const resources = withinAll(cluster.resources);
      for (const found of withObjects(cluster.findings, root)) this.fault(withCloneAdvice(found, resources));
    });
  }

  /** @param validateOnly skip the passes that need a status */
  schedule(root: Element, now: number, validateOnly: boolean): Promise<void> {
    return this.run(root, now, validateOnly, (cluster) => {
      for (const entry of cluster.log) {
        if (entry.finding) this.fault(entry.finding);
        // Nearly every configuration has legacy names, and crmsh refuses to commit one with warnings
        else this.listener.log(entry.legacy ? { ...entry, level: 'info' } : entry);
      }
    });
  }

  private async run(
    root: Element,
    now: number,
    validateOnly: boolean,
    report: (cluster: Cluster) => void,
  ): Promise<void> {
    const [{ schedule }, { orderingCycles }] = await Promise.all([
      import('../../scheduler/schedule.js'),
      import('../../scheduler/orderings/cycles.js'),
    ]);
    try {
      const cluster = schedule(root, { now, noCounts: true, validateOnly });
      report(cluster);
      for (const { text, resources, constraints } of orderingCycles(cluster))
        this.fault({ ...finding('ordering-cycle', text), resources, constraints });
      if (!validateOnly) await this.logActions(cluster);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.fault(finding('cib-unusable', error.message));
    }
  }
}

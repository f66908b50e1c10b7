import { needsAcl } from '../../../cib/acl/acl.js';
import type { Cib } from '../../../cib/document/cib.js';
import type { PerformEnv } from '../../../cib/operations/environment.js';
import { CibError } from '../../../cib/result/error.js';
import type { SchemaFinding } from '../../../cib/schema/finding.js';
import type { UpgradeStep } from '../../../cib/upgrade/step.js';
import type { Element } from '../../../cib/xml/element.js';
import { clusterNode } from '../../os/cluster-node.js';
import type { Log } from './client.js';

/**
 * The environment for operations on a file. Schemas and ACLs are enforced, but the feature set is not checked. Upgrade
 * steps are appended to `steps`.
 */
export function fileEnvironment(now: number, steps: UpgradeStep[], log: Log | undefined): PerformEnv {
  return {
    now,
    validate: ({ root }) => validate(root, log, ({ path, message }) => `${path}: ${message}`),
    async access(cib, origin) {
      if (!needsAcl(origin.user)) return undefined;
      const { accessOf } = await import('../../../cib/acl/access.js');
      const groups = origin.groups ?? clusterNode.groupsOf(origin.user);
      return accessOf(cib, { ...origin, groups }, now, { trace: (source, text) => log?.('trace', source, text) });
    },
    async upgrade(root, schema) {
      const { upgrade } = await import('../../../cib/upgrade/upgrade.js');
      const result = await upgrade(root, schema === undefined ? {} : { to: schema });
      steps.push(...result.log);
      return { root: result.root, error: result.failure };
    },
  };
}

/** @throws CibError `schema_validation` with a line per finding */
export function validateFile({ root }: Cib, log: Log | undefined): Promise<void> {
  return validate(root, log, ({ line, path, message }) => `${line}: ${path}: ${message}`);
}

async function validate(
  root: Element,
  log: Log | undefined,
  describe: (finding: SchemaFinding) => string,
): Promise<void> {
  const { validateConfigured } = await import('../../../cib/schema/validate.js');
  let findings: readonly SchemaFinding[];
  try {
    findings = await validateConfigured(root);
  } catch (error) {
    if (error instanceof CibError) throw new CibError('schema_validation', undefined, {}, [error.message]);
    throw error;
  }
  for (const { message } of findings) log?.('error', 'xml_log', message);
  if (findings.length > 0) throw new CibError('schema_validation', undefined, {}, findings.map(describe));
}

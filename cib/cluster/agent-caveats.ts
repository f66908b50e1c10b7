/** Known behaviour of specific agents that cannot be derived from the CIB, for example from promotion scores. */
import { isTrue } from '../options/boolean.js';

type Parameter = (name: string) => string | undefined;

const isHana = (type: string): boolean => /^SAPHana(?:Controller)?$/.test(type);

/** A warning about the agent's behaviour after a switchover, if it has a known limitation. */
export function switchoverCaveat(type: string, parameter: Parameter): string | undefined {
  if (type === 'pgsql')
    return 'the former primary does not start until you resynchronize it, remove PGSQL.lock and clean up the resource';
  if (isHana(type) && !isTrue(parameter('AUTOMATED_REGISTER')))
    return 'without AUTOMATED_REGISTER=true, the former primary stays down until you register it and clean up the resource';
  return type === 'mariadb' ? 'its agent scores only the primary, so no takeover can be predicted' : undefined;
}

/** Whether the agent promotes a replica after a crash of the primary, instead of restarting the primary in place. */
export const switchesAfterCrash = (type: string, parameter: Parameter): boolean =>
  ['pgsql', 'PostgreSQL'].includes(type) || (isHana(type) && isTrue(parameter('PREFER_SITE_TAKEOVER') ?? 'true'));

/** Fence agents that require unfencing. Their `on` action works only on the target node itself. */
export const UNFENCING_AGENTS: readonly string[] = ['fence_scsi', 'fence_mpath'];

/** Where well-known agents of promotable clones do not behave as their promotion scores suggest. */
import { isTrue } from '../options/boolean.js';

type Parameter = (name: string) => string | undefined;

const isHana = (type: string): boolean => /^SAPHana(?:Controller)?$/.test(type);

/** What happens after the promoted role has left a node. */
export function switchoverCaveat(type: string, parameter: Parameter): string | undefined {
  if (type === 'pgsql')
    return 'the former primary does not start until you resynchronize it, remove PGSQL.lock and clean up the resource';
  if (isHana(type) && !isTrue(parameter('AUTOMATED_REGISTER')))
    return 'without AUTOMATED_REGISTER=true, the former primary stays down until you register it and clean up the resource';
  return type === 'mariadb' ? 'its agent scores only the primary, so no takeover can be predicted' : undefined;
}

/** Whether the agent promotes a replica after a crash of the primary, instead of restarting that in place. */
export const switchesAfterCrash = (type: string, parameter: Parameter): boolean =>
  type === 'pgsql' || (isHana(type) && isTrue(parameter('PREFER_SITE_TAKEOVER') ?? 'true'));

/** Their `on` action is required before a node runs resources, and works only on that node. */
export const UNFENCING_AGENTS: readonly string[] = ['fence_scsi', 'fence_mpath'];

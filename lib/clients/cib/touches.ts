import type { Element } from '../../../cib/xml/element.js';
import type { Interest, Notification } from './client.js';

/** Changes by cluster daemons reflect the cluster's real state. Changes by tools may not. */
export const isFromDaemon = ({ client }: Notification): boolean => client.startsWith('pacemaker-');

/**
 * Whether a change affects these parts of the CIB, or replaces one of their ancestors.
 * @param patch a v2 patchset
 * @param parts paths below the root, such as `configuration/nodes`
 */
export const touches = (patch: Element, parts: readonly string[]): boolean =>
  [...patch.elements('change')].some((change) => {
    const path = `${change.get('path') ?? ''}/`;
    return parts.some((part) => {
      const whole = `/cib/${part}/`;
      // Every change modifies the root's version attributes, so modified ancestors do not count.
      return path.startsWith(whole) || (whole.startsWith(path) && change.get('operation') !== 'modify');
    });
  });

const OPTIONS = 'configuration/crm_config';

/** Whether a v2 patchset matches a subscriber's interest. */
export const concerns = (patch: Element, { parts, options = [] }: Interest): boolean =>
  !parts || touches(patch, parts) || (options.length > 0 && touchesOptions(patch, options));

/**
 * Whether a change may affect these cluster options. Any deletion may, because a patchset omits the option's name.
 * @param patch a v2 patchset
 */
export const touchesOptions = (patch: Element, options: readonly string[]): boolean =>
  touches(patch, [OPTIONS]) &&
  [...patch.elements('change')].some((change) => {
    if (!change.get('path')?.startsWith(`/cib/${OPTIONS}/`)) return change.get('operation') !== 'modify';
    const elements = [...change.walk()];
    const names = elements.filter(({ name }) => name === 'nvpair').map((pair) => pair.get('name'));
    const isRenamed = elements.some((element) => element.name === 'change-attr' && element.get('name') !== 'value');
    return isRenamed || names.length === 0 || names.some((name) => name === undefined || options.includes(name));
  });

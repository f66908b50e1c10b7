import type { Element } from '../../../cib/xml/element.js';
import type { Interest, Notification } from './client.js';

/** Our own daemons keep to what is so in the cluster; people's tools may not. */
export const isOfDaemons = ({ client }: Notification): boolean => client.startsWith('pacemaker-');

/**
 * Whether a change concerns parts of the CIB, or puts something else in the place of what holds them.
 * @param patch a v2 patchset
 * @param parts paths below the root, such as `configuration/nodes`
 */
export const touches = (patch: Element, parts: readonly string[]): boolean =>
  [...patch.elements('change')].some((change) => {
    const path = `${change.get('path') ?? ''}/`;
    return parts.some((part) => {
      const whole = `/cib/${part}/`;
      // Versions are attributes of the root: each change modifies it.
      return path.startsWith(whole) || (whole.startsWith(path) && change.get('operation') !== 'modify');
    });
  });

const OPTIONS = 'configuration/crm_config';

/** Whether a subscriber has to hear of a change, a v2 patchset. */
export const concerns = (patch: Element, { parts, options = [] }: Interest): boolean =>
  !parts || touches(patch, parts) || (options.length > 0 && touchesOptions(patch, options));

/**
 * Whether a change may concern some cluster options. What is deleted is not named in a patchset, so it may.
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

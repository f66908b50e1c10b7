/** Requests that pcsd forwards. They carry this host's token, but must have only the rights of the original caller. */
import type { Environment } from '../../os/environment.js';
import type { Caller, Reply, requestPcsd } from './request.js';

/** Makes `pcs` send its requests for a caller. Groups are separated by spaces, here and in the cookie. */
export const callerVariables = ({ name, groups }: Caller): Readonly<Record<string, string>> => ({
  PCSD_CALLER: name,
  PCSD_CALLER_GROUPS: groups.filter((group) => !/\s/.test(group)).join(' '),
});

export function callerIn({ PCSD_CALLER: name, PCSD_CALLER_GROUPS: groups = '' }: Environment): Caller | undefined {
  return name === undefined ? undefined : { name, groups: groups.split(' ') };
}

/** Printable ASCII, except the characters that end, quote or escape a cookie. */
const COOKIE_VALUE = /^[^\0- ",;%\x7f-\uffff]+$/;

/** Every pcsd denies this caller all requests that need a permission. */
const WITHOUT_RIGHTS: Caller = { name: ':nobody', groups: [] };

const refusal = (body: string): Reply => ({ kind: 'answered', status: 400, body });

/**
 * pcsd honours a named caller only with hacluster's token, and otherwise grants the rights of the token's owner. So each
 * request is preceded by one that must be denied.
 */
export const onBehalfOf =
  (caller: Caller, request: typeof requestPcsd): typeof requestPcsd =>
  async (destination, action, form, options) => {
    if (!COOKIE_VALUE.test(caller.name)) return refusal(`Cannot forward a request for the user name '${caller.name}'`);
    const probe = await request(destination, 'get_sw_versions', {}, { ...options, caller: WITHOUT_RIGHTS });
    if (probe.kind !== 'answered' || ![200, 403].includes(probe.status)) return probe;
    if (probe.status === 403) return request(destination, action, form, { ...options, caller });
    return refusal("Cannot forward a request with another user's token: run 'pcs host auth -u hacluster' as root");
  };

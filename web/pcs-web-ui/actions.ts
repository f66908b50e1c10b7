/** The requests of pcs-web-ui that are forms, and not commands of the API. Each runs one `pcs` command. */

import type { LiveClient } from '../../lib/clients/cib/client.js';
import { withClient } from '../../lib/clients/with-client.js';
import type { User } from '../../lib/pcsd/access.js';
import type { HttpResponse } from '../../lib/pcsd/exchange.js';
import { BadRequest } from '../../lib/pcsd/files.js';
import type { ProgramResult } from '../../lib/pcsd/host.js';
import { type Form, json, ok, type Route, type Routes, refused, runPcs } from '../../lib/pcsd/routes/route.js';
import { readCib } from '../access.js';
import { checkOperation } from '../change/operations.js';

interface Line {
  readonly words: readonly string[];
  readonly options?: readonly string[];
}

/** Connects to the CIB under the user's ACLs. */
type Connect = (user: User) => Promise<LiveClient>;

type Respond = (result: ProgramResult) => HttpResponse;

const action = (line: (form: Form) => Line, respond: Respond): Route => ({
  needs: 'write',
  admitsRestricted: true,
  async run(form, host, user) {
    const { words, options = [] } = line(form);
    return respond(await runPcs(host, user, [...options, '--', ...words]));
  },
});

/** pcs-web-ui offers to force a request whose error mentions `--force`. */
const asText: Respond = ({ status, output }) => (status === 0 ? ok() : refused(output));

/** @param errorField the name that this request has for stderr */
const asJson =
  (success: object, errorField: string): Respond =>
  ({ status, output, stdout = '' }) =>
    json(status === 0 ? success : { error: 'true', stdout, [errorField]: output.slice(stdout.length) });

/** @throws BadRequest */
function required(form: Form, name: string): string {
  const value = form.get(name);
  if (!value) throw new BadRequest(`'${name}' is missing`);
  return value;
}

/** The fields whose names have this prefix, without it. */
const fieldsAfter = (form: Form, prefix: string): (readonly [name: string, value: string])[] =>
  [...form].filter(([name]) => name.startsWith(prefix)).map(([name, value]) => [name.slice(prefix.length), value]);

const nounOf = (form: Form): string => (form.get('is-stonith') === 'true' ? 'stonith' : 'resource');
const option = (form: Form, name: string): string[] => (form.get(name) === '1' ? [`--${name}`] : []);

/** The daemons see pcsd's rights in such a request, so the ACLs are checked first. */
function clearHistory(verb: 'cleanup' | 'refresh', connect: Connect): Route {
  const { needs, run } = action(
    (form) => ({ words: ['resource', verb, required(form, 'resource')], options: option(form, 'strict') }),
    asJson({ success: 'true' }, 'stderror'),
  );
  return {
    needs,
    async run(form, host, user) {
      const request = { kind: 'operation', name: 'cleanup', subject: required(form, 'resource') } as const;
      await withClient(connect(user), async (client) => checkOperation(client, await readCib(client), request));
      return run(form, host, user);
    },
  };
}

const update = (noun: 'resource' | 'stonith'): Route =>
  action(
    (form) => {
      const pairs = fieldsAfter(form, '_res_paramne_').map(([name, value]) => `${name}=${value}`);
      return { words: [noun, 'update', required(form, 'resource_id'), ...pairs] };
    },
    asJson({}, 'stderr'),
  );

function metaLine(form: Form): Line {
  const pair = `${required(form, 'key')}=${form.get('value') ?? ''}`;
  return { words: [nounOf(form), 'meta', required(form, 'res_id'), pair] };
}

function deleteLine(form: Form): Line {
  const ids = fieldsAfter(form, 'resid-').map(([id]) => id);
  if (ids.length === 0) throw new BadRequest("'resid-ID' is missing");
  return { words: [nounOf(form), 'delete', ...ids], options: option(form, 'force') };
}

/** By name: `resource_cleanup` for `/managec/CLUSTER/resource_cleanup`. */
export const actionsWith = (connect: Connect): Routes => ({
  add_meta_attr_remote: action(metaLine, asText),
  remove_resource: action(deleteLine, asText),
  resource_cleanup: clearHistory('cleanup', connect),
  resource_refresh: clearHistory('refresh', connect),
  update_fence_device: update('stonith'),
  update_resource: update('resource'),
});

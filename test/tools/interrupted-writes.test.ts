/** Another operator writes, or the CIB refuses the change, after a tool has read the CIB. */
import t from 'tap';
import { CibError } from '../../cib/result/error.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { Command } from '../../lib/command/command.js';
import { type MakeContext, runCommand } from '../../lib/command/run.js';
import { TOOLS } from '../../tools/registry.js';
import { CibFile } from '../harness/cib-file.js';
import { runCommandLine } from '../harness/command-line.js';
import { inWorld, type Ran } from '../harness/invoke.js';

const SECTIONS = {
  resources: `<primitive id="a" class="ocf" provider="heartbeat" type="Dummy" description="old">
    <instance_attributes id="ia"><nvpair id="key" name="key" value="old"/></instance_attributes></primitive>`,
  constraints: '<rsc_location id="cli-prefer-a" rsc="a" node="n1" score="INFINITY"/>',
  status: '<tickets><ticket_state id="T" granted="true" owner="1"/></tickets>',
};
const cib = new CibFile(SECTIONS);
t.teardown(() => cib.remove());
t.beforeEach(() => cib.reset(SECTIONS));
const world = { env: { CIB_file: cib.path, PCMK_secrets_dir: `${cib.directory}/secrets` } };
const outputOf = async (line: string): Promise<string> => (await runCommandLine(line, world)).stdout;

/** Run a tool, and `interrupt` just before its first write. */
async function runInterrupted(line: string, interrupt: (client: CibClient) => Promise<unknown>): Promise<Ran> {
  const [name = '', ...args] = line.split(' ');
  const tool = (await TOOLS[name]?.()) as Command;
  const intercept = (client: CibClient): CibClient => {
    const call = client.call.bind(client);
    client.call = async (request) => {
      if (request.operation !== 'query') {
        client.call = call;
        await interrupt(client);
      }
      return call(request);
    };
    // The file stands in for a cluster.
    return Object.assign(client, { backend: 'live' });
  };
  return inWorld(name, world, (make, streams) => {
    const makeIntercepted: MakeContext = (invocation) => {
      const context = make(invocation);
      const client = context.cib().then(intercept);
      return { ...context, cib: () => client };
    };
    return runCommand(tool, name, args, makeIntercepted, streams);
  });
}

const modify = (xml: string) => (client: CibClient) => client.call({ operation: 'modify', input: parseXml(xml) });
const refuse = () => Promise.reject(new CibError('no_quorum'));

for (const [options, owner] of [
  ['-S owner -v 2', '2\n'],
  ['-D owner', ''],
  ['--activate', '1\n'],
]) {
  t.test(`crm_ticket ${options} keeps a concurrent revocation`, async (t) => {
    t.has(await runInterrupted(`crm_ticket -t T ${options}`, modify('<ticket_state id="T" granted="false"/>')), {
      code: 0,
    });
    t.equal(await outputOf('crm_ticket -t T -G granted'), 'false\n');
    t.equal(await outputOf('crm_ticket -t T -G owner'), owner);
  });
}

for (const [options, description] of [
  ['-p description -v new', 'new\n'],
  ['-d description', ''],
]) {
  t.test(`crm_resource --element ${options} keeps a concurrent change`, async (t) => {
    t.has(await runInterrupted(`crm_resource -r a --element ${options}`, modify('<nvpair id="key" value="new"/>')), {
      code: 0,
    });
    t.equal(await outputOf('crm_resource -r a -g key'), 'new\n');
    t.equal(await outputOf('crm_resource -r a --element -g description'), description);
  });
}

for (const subcommand of ['unstash', 'delete']) {
  t.test(`a refused cibsecret ${subcommand} keeps the secret`, async (t) => {
    await outputOf('cibsecret stash a key');
    t.has(await runInterrupted(`cibsecret ${subcommand} a key`, refuse), { code: 106 });
    t.equal(await outputOf('cibsecret get a key'), 'old\n');
  });
}

t.test('a refused crm_resource --clear fails', async (t) => {
  cib.reset({ ...SECTIONS, nodes: '<node id="1" uname="n1"/>' });
  t.has(await runInterrupted('crm_resource -r a --clear', refuse), { code: 106 });
});

t.test('cibadmin --timeout ends a request that gets no reply', async (t) => {
  t.has(await runInterrupted('cibadmin --bump --timeout 1', () => new Promise(() => {})), { code: 124 });
});

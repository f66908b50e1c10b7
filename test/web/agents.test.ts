/** What the forms offer first. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { describeAgent } from '../../web/queries/agents.js';
import { metaOptionsOf } from '../../web/view/meta-options.js';

t.test("an agent's address, login and required parameters come first", async (t) => {
  const parameters = ['cipher', 'password', 'ip', 'zone', 'method', 'username'].map(
    (name) => `<parameter name="${name}" required="${Number(name === 'zone')}"><content type="string"/></parameter>`,
  );
  const metadata = `<resource-agent name="Box"><parameters>${parameters.join('')}</parameters><actions/></resource-agent>`;
  const root = t.testdir({ 'resource.d': { test: { Box: `#!/bin/sh\necho '${metadata}'\n` } } });
  chmodSync(join(root, 'resource.d/test/Box'), 0o755);
  const agent = await describeAgent('ocf:test:Box', { ...process.env, OCF_ROOT: root });
  t.same(
    agent.parameters.map(({ name, required, suggested }) => (required || suggested ? name : `(${name})`)),
    ['ip', 'username', 'password', 'zone', '(cipher)', '(method)'],
  );
});

t.test('a clone has its own meta attributes, and none that only a primitive can use', async (t) => {
  const offered = (kind: 'primitive' | 'group' | 'clone'): string[] =>
    ['clone-max', 'target-role', 'remote-node'].filter((name) =>
      metaOptionsOf(kind).some((each) => each.name === name),
    );
  t.same(offered('clone'), ['clone-max', 'target-role']);
  t.same(offered('group'), ['target-role']);
  t.same(offered('primitive'), ['target-role', 'remote-node']);
});

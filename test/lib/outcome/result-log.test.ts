import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { ResultLog } from '../../../lib/outcome/result-log.js';

/** A client without patchsets, as on Pacemaker or under ACLs. */
const POLLING = { backend: 'live', installedScheduler: async () => 'pacemaker' } as unknown as CibClient;

/** Results in the order of their occurrence: `SECOND TRANSITION NODE CALL ACTION RESOURCE`. */
const HISTORIES: Record<string, string[]> = {
  'a group moves': ['1 1 node3 8 stop ip', '1 1 node3 9 stop fs', '1 1 node2 4 start fs', '1 1 node2 5 start ip'],
  'a primary moves': ['1 1 node3 9 demote db', '1 1 node2 4 promote db', '1 1 node2 5 start ip'],
  'a guest migrates': ['1 1 node3 8 migrate_to vm', '1 1 node2 4 migrate_from vm', '1 1 node3 9 stop vm'],
  'the next transition stops a resource': ['1 9 node3 9 start fs', '1 10 node2 4 stop ip'],
  'a stop comes a second later': ['1 1 node3 9 start fs', '2 1 node2 4 stop ip'],
};

function nodeState(result: string): string {
  const [second, transition, node, call, action, resource] = result.split(' ');
  return `<node_state id="${node}" uname="${node}"><lrm><lrm_resources><lrm_resource id="${resource}">
    <lrm_rsc_op id="${resource}_last_0" operation_key="${resource}_${action}_0" operation="${action}" call-id="${call}"
      transition-key="1:${transition}:0:dc" last-rc-change="${second}" rc-code="0" op-status="0" interval="0"/>
    </lrm_resource></lrm_resources></lrm></node_state>`;
}

const cibWith = (results: readonly string[]) =>
  parseXml(`<cib epoch="1"><status>${results.map(nodeState).join('')}</status></cib>`);

t.test('the results of one query are in an order in which they can have happened', async (t) => {
  for (const [name, history] of Object.entries(HISTORIES)) {
    const log = await ResultLog.open(POLLING, cibWith([]));
    log.addStatus(cibWith([...history].reverse()));
    t.same(
      log.results.map(({ action, resource }) => `${action} ${resource}`),
      history.map((result) => result.split(' ').slice(4).join(' ')),
      name,
    );
  }
});

t.test('a result that follows the first query at once is not missed', async (t) => {
  const patch = parseXml(
    `<diff format="2"><change operation="create" path="/cib/status" position="0">${nodeState('1 1 node1 4 start ip')}</change></diff>`,
  );
  const listeners: ((change: { patch: unknown }) => void)[] = [];
  const client = {
    backend: 'live',
    subscribe: async (listener: (typeof listeners)[number]) => {
      listeners.push(listener);
      return () => {};
    },
    call: async () => {
      for (const listener of listeners) listener({ patch });
      return { output: cibWith([]) };
    },
  } as unknown as CibClient;
  t.match((await ResultLog.open(client)).results, [{ action: 'start', resource: 'ip' }]);
});

import t from 'tap';
import { IF_INSTALLED, type ProgramRunner, servicesBy } from '../../../lib/os/processes/services.js';

/** A node without systemd: what its programs answer, by the beginning of the line. */
function scripts(answers: Record<string, Partial<Awaited<ReturnType<ProgramRunner['run']>>>>) {
  const log: string[] = [];
  const runner = {
    async run(_: unknown, argv: readonly string[]) {
      const line = argv.join(' ');
      log.push(line);
      const found = Object.keys(answers).find((start) => line.startsWith(start));
      return { status: found === undefined ? 127 : 0, stdout: '', stderr: '', ...answers[found ?? ''] };
    },
  };
  return { services: servicesBy(runner), log };
}

t.test('scripts of /etc/init.d', async (t) => {
  const { services, log } = scripts({
    'test -d': { status: 1 },
    'test -x /etc/init.d/corosync': {},
    'service corosync status': { status: 3 },
    'sh -c': {},
    'service corosync start': {},
    'service corosync stop': { status: 1, stderr: 'no\nno such process\n' },
    'chkconfig corosync on': {},
  });
  t.same(await services.state('a', 'corosync'), { active: 'inactive', sub: 'dead', enabled: 'enabled' });
  t.same(await services.state('a', 'other'), { active: 'unknown', sub: '', enabled: '' });
  await services.start('a', 'corosync');
  await t.rejects(services.stop('a', 'corosync'), { message: 'a: cannot stop corosync: no such process' });
  await services.enable('a', 'corosync');
  t.same(log.slice(-2), ['update-rc.d corosync enable', 'chkconfig corosync on'], 'by what there is');
  await t.rejects(services.disable(undefined, 'corosync'), { message: 'cannot disable corosync: exit status 127' });
});

t.test('systemd is detected only once', async (t) => {
  const { services, log } = scripts({
    'test -d': {},
    'systemctl show': { stdout: 'LoadState=loaded\nActiveState=active\nSubState=running\nUnitFileState=static\n' },
  });
  t.same(await services.state(undefined, 'a'), { active: 'active', sub: 'running', enabled: 'static' });
  await services.state(undefined, 'b.socket');
  t.equal(log.filter((line) => line.startsWith('test')).length, 1);
  t.match(log.at(-1), / b\.socket$/);
});

t.test('without a service manager, daemons are started directly', async (t) => {
  const { services, log } = scripts({
    'test -': { status: 1 },
    [`sh -c ${IF_INSTALLED} sh corosync`]: { status: 1 },
    corosync: {},
  });
  t.same(await services.state(undefined, 'corosync'), { active: 'inactive', sub: 'dead', enabled: 'disabled' });
  t.equal((await services.state(undefined, 'pacemaker')).active, 'unknown', 'its program is missing');
  await services.start(undefined, 'corosync');
  t.equal(log.at(-1), 'corosync');
  await services.disable(undefined, 'corosync');
  await t.rejects(services.enable(undefined, 'corosync'), { message: /no service manager found/ });
  await t.rejects(services.start(undefined, 'other'), { message: /cannot start other/ });
});

t.test('services are enabled on a lab node, and refused on a lab client', async (t) => {
  const node = scripts({
    'printenv METRONOME_DIR': { stdout: '/lab/n1\n' },
    'sh -c': {},
    'env METRONOME_MACHINE=/lab/n1': {},
  });
  t.match(await node.services.state('n1', 'corosync'), { enabled: 'enabled' });
  await node.services.enable('n1', 'corosync');
  await t.rejects(node.services.disable('n1', 'corosync'), { message: /'crm lab up' starts all nodes/ });
  const client = scripts({ 'printenv METRONOME_DIR': { stdout: '/lab/n1:/lab/n2\n' } });
  await t.rejects(client.services.stop(undefined, 'pacemaker'), { message: /specify a node/ });
});

t.test('enabling succeeds if systemctl fails but the unit is enabled', async (t) => {
  const enable = (stdout: string) =>
    scripts({
      'test -d': {},
      'systemctl enable': { status: 1, stderr: 'Cannot alias' },
      'systemctl is-enabled': { stdout },
    }).services.enable(undefined, 'booth@booth');
  await t.resolves(enable('enabled\n'));
  await t.rejects(enable('enabled-runtime\n'), { message: /Cannot alias/ });
});

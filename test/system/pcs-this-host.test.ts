/** What root does to its own host takes no pcsd. It changes files of the system: so the host is one of the test's own. */
import t from 'tap';
import { MAIN } from '../harness/crm.js';
import { Hosts } from '../harness/hosts.js';
import { inNamespace } from '../harness/namespace.js';

const PREPARE = `set -e
mkdir -p /run/systemd/system /etc/corosync
printf 'totem {\\n}\\n' > /etc/corosync/corosync.conf
cat > /run/systemctl <<'END'
#!/bin/sh
echo "$*" >> /run/asked
for unit; do :; done
case $1 in
  start) touch "/run/$unit";;
  stop) rm "/run/$unit";;
  show) [ -e "/run/$unit" ] && echo LoadState=loaded && echo ActiveState=active || echo LoadState=not-found;;
esac
END
chmod +x /run/systemctl`;

if (inNamespace(['nsenter']))
  t.test('a cluster is started and destroyed where no host is known', async (t) => {
    const hosts = new Hosts({ alone: '10.8.0.1/24' });
    t.teardown(() => hosts.end());
    const on = (line: string) => hosts.run('alone', ['sh', '-c', line], { PATH: `/run:${process.env['PATH']}` });
    const pcs = (line: string) => on(`${process.execPath} ${MAIN} pcs ${line} 2>&1`);
    on(PREPARE);
    pcs('cluster start');
    t.equal(on('grep ^start /run/asked'), 'start corosync.service\nstart pacemaker.service\n');
    t.match(pcs('cluster destroy --yes'), /alone: Successfully destroyed cluster/);
    t.notMatch(on('ls /etc/corosync'), /^corosync.conf$/m);
  });

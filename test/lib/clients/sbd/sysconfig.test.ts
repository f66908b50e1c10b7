import t from 'tap';
import { startDelayIn } from '../../../../lib/clients/sbd/node.js';
import {
  crashdumpSeconds,
  devicesOf,
  effectiveLines,
  settingOf,
  withSettings,
} from '../../../../lib/clients/sbd/sysconfig.js';

const TEXT = `# Devices
SBD_DEVICE="/dev/a;/dev/b"
#SBD_OPTS=none
SBD_STARTMODE=always

SBD_OPTS='-C 60 -W'
`;

t.test('settings are read', (t) => {
  t.same(devicesOf({ text: TEXT }), ['/dev/a', '/dev/b']);
  t.equal(settingOf({ text: TEXT }, 'SBD_OPTS'), '-C 60 -W');
  t.equal(settingOf({ text: TEXT }, 'SBD_NONE'), undefined);
  t.equal(settingOf({ text: 'A=1\nA=2\n' }, 'A'), '2', 'the last one counts');
  t.same(devicesOf({ text: '' }), []);
  t.same(effectiveLines({ text: TEXT }), ['SBD_DEVICE="/dev/a;/dev/b"', 'SBD_STARTMODE=always', "SBD_OPTS='-C 60 -W'"]);
  t.end();
});

t.test('settings are changed in place', (t) => {
  t.equal(
    withSettings(TEXT, { SBD_DEVICE: '/dev/c', SBD_OPTS: undefined, SBD_NEW: 'a b' }),
    '# Devices\nSBD_DEVICE=/dev/c\n#SBD_OPTS=none\nSBD_STARTMODE=always\n\nSBD_NEW="a b"\n',
  );
  t.equal(withSettings('', { A: '1' }), 'A=1\n');
  t.end();
});

t.test('settings are read with CRLF, spaces and units', async (t) => {
  for (const text of ['SBD_DEVICE="/dev/a"\r\n', 'SBD_DEVICE = /dev/a\n']) {
    t.same(devicesOf({ text }), ['/dev/a']);
    t.equal(withSettings(text, { SBD_DEVICE: '/dev/b' }), 'SBD_DEVICE=/dev/b\n');
  }
  const delays = ['120', '120s', '2m', 'no'].map((value) => startDelayIn(`SBD_DELAY_START=${value}`));
  t.same(delays, [120, 120, 120, 0]);
});

t.test('the crash dump timeout is the last -C option, and never part of a name', async (t) => {
  t.equal(crashdumpSeconds({ text: 'SBD_OPTS="-n rack-C12"' }), 0);
  t.equal(crashdumpSeconds({ text: 'SBD_OPTS="-C 5 -C60"' }), 60);
});

import { existsSync, readFileSync } from 'node:fs';
import t from 'tap';
import { ctime } from '../../../cib/time/ctime.js';
import { setLocalZone } from '../../../cib/time/local.js';
import { parsePosixZone, parseZoneFile, type Zone } from '../../../cib/time/zone.js';

const epoch = (date: string): number => Date.parse(date) / 1000;

const OFFSETS: [zone: string, date: string, hours: number][] = [
  ['JST-9', '2026-09-01T00:00:00Z', 9],
  ['UTC+3', '2026-09-01T00:00:00Z', -3],
  ['<+0330>-3:30', '2026-09-01T00:00:00Z', 3.5],
  ['CET-1CEST,M3.5.0,M10.5.0/3', '2026-03-29T00:59:59Z', 1],
  ['CET-1CEST,M3.5.0,M10.5.0/3', '2026-03-29T01:00:00Z', 2],
  ['CET-1CEST,M3.5.0,M10.5.0/3', '2026-10-25T00:59:59Z', 2],
  ['CET-1CEST,M3.5.0,M10.5.0/3', '2026-10-25T01:00:00Z', 1],
  // The rules of the United States hold where none are given.
  ['EST5EDT', '2026-03-08T06:59:59Z', -5],
  ['EST5EDT', '2026-03-08T07:00:00Z', -4],
  // South of the equator, summer spans the turn of the year.
  ['AEST-10AEDT,M10.1.0,M4.1.0/3', '2026-12-31T23:00:00Z', 11],
  ['AEST-10AEDT,M10.1.0,M4.1.0/3', '2026-07-01T00:00:00Z', 10],
  // Days by number: J60 is March 1st in every year, 60 (from 0) only in leap years.
  ['AAA0BBB,J60/0,J300/0', '2028-02-29T23:59:59Z', 0],
  ['AAA0BBB,J60/0,J300/0', '2028-03-01T00:00:00Z', 1],
  ['AAA0BBB,60/0,300/0', '2028-03-01T00:00:00Z', 1],
  ['AAA0BBB,60/0,300/0', '2027-03-01T00:00:00Z', 0],
  // Ireland's summer is its standard time.
  ['IST-1GMT0,M10.5.0,M3.5.0/1', '2026-07-01T00:00:00Z', 1],
  ['IST-1GMT0,M10.5.0,M3.5.0/1', '2026-01-01T00:00:00Z', 0],
  ['<-02>2<-01>,M3.5.0/-1,M10.5.0/0', '2026-03-29T00:59:59Z', -2],
  ['<-02>2<-01>,M3.5.0/-1,M10.5.0/0', '2026-03-29T01:00:00Z', -1],
];

for (const [zone, date, hours] of OFFSETS) {
  t.test(`${zone} at ${date}`, async (t) => {
    t.equal((parsePosixZone(zone)?.(epoch(date)) ?? NaN) / 3600, hours);
  });
}

t.test('invalid zones', async (t) => {
  for (const text of ['', 'nonsense', 'Europe/Berlin', 'CET-1CEST,M3.5.0', 'CET-1CEST,M13.5.0,M10.5.0', 'A1']) {
    t.equal(parsePosixZone(text), undefined, text);
  }
  t.equal(parseZoneFile(Buffer.from('TZif')), undefined, 'a file cut off');
  t.equal(parseZoneFile(Buffer.alloc(100)), undefined, 'another file');
});

/** What the runtime knows of a zone by its name. */
function named(timeZone: string): Zone {
  const format = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
  return (time) => {
    const name = format.formatToParts(time * 1000).find(({ type }) => type === 'timeZoneName')?.value ?? '';
    const [, sign, hours, minutes, seconds = 0] = /([+-])(\d\d):(\d\d)(?::(\d\d))?/.exec(name) ?? [];
    return sign === undefined
      ? 0
      : Number(`${sign}1`) * (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds));
  };
}

const NAMES = [
  'Europe/Berlin',
  'Asia/Tokyo',
  'America/New_York',
  'Australia/Lord_Howe',
  'Asia/Kolkata',
  'Europe/Dublin',
];

for (const name of NAMES) {
  const file = `/usr/share/zoneinfo/${name}`;
  t.test(`the file of ${name}`, { skip: !existsSync(file) && 'no time zones are installed' }, async (t) => {
    const zone = parseZoneFile(readFileSync(file));
    const known = named(name);
    const wrong: string[] = [];
    for (let time = epoch('1975-01-01'); time < epoch('2060-01-01'); time += 5 * 86_400 + 1234) {
      if (zone?.(time) !== known(time)) wrong.push(new Date(time * 1000).toISOString());
    }
    t.same(wrong, []);
  });
}

t.test('dates are shown in the local zone', async (t) => {
  setLocalZone(() => parsePosixZone('JST-9'));
  t.teardown(() => setLocalZone(() => undefined));
  t.equal(ctime(epoch('2026-08-31T15:30:05Z')), 'Tue Sep  1 00:30:05 2026');
});

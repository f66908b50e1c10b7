import t from 'tap';
import { momentText, parseMoment, parseTimeOrAge } from '../../../lib/history/moment.js';

const NOW = new Date(2026, 10, 22, 16, 30, 15);
const local = (...parts: [number, number, number, number?, number?, number?]) => new Date(...parts).getTime();

t.test('absolute and relative times are parsed', (t) => {
  const hours = (count: number) => NOW.getTime() - count * 3_600_000;
  for (const [text, time] of [
    ['-12H', hours(12)],
    ['75H', hours(75)],
    ['2d', hours(48)],
    ['1m', hours(30 * 24)],
    ['10M', hours(1 / 6)],
    ['1 hour ago', hours(1)],
    ['an hour ago', hours(1)],
    ['30m ago', hours(0.5)],
    ['2 Days ago', hours(48)],
    ['yesterday', hours(24)],
    ['today', local(2026, 10, 22)],
    ['Today 9:15', local(2026, 10, 22, 9, 15)],
    ['2pm', local(2026, 10, 22, 14)],
    ['12am', local(2026, 10, 22, 0)],
    ['18:00', local(2026, 10, 22, 18)],
    ['6:05:07 pm', local(2026, 10, 22, 18, 5, 7)],
    ['2007/9/5 12:30', local(2007, 8, 5, 12, 30)],
    ['2019-03-22', local(2019, 2, 22)],
    ['2019-03-22T10:00:05.25', local(2019, 2, 22, 10, 0, 5)],
    ['2019-03-22T10:00:05Z', Date.UTC(2019, 2, 22, 10, 0, 5)],
    ['2019-03-22 10:00:05+02:00', Date.UTC(2019, 2, 22, 8, 0, 5)],
    ['09sep07 2:00', local(2007, 8, 9, 2)],
    ['09-sep-07 2:00', local(2007, 8, 9, 2)],
    ['22 November 2026', local(2026, 10, 22)],
    ['Aug 23 12:00', local(2026, 7, 23, 12)],
    ['Dec 24 12:00', local(2025, 11, 24, 12)],
    ['12:30 Aug 23', local(2026, 7, 23, 12, 30)],
    ['Sun Aug 23 12:00:05 2026', local(2026, 7, 23, 12, 0, 5)],
    ['23. August', local(2026, 7, 23)],
    ['10:15', local(2026, 10, 22, 10, 15)],
    ['10am', local(2026, 10, 22, 10)],
    ['10h00m', local(2026, 10, 22, 10)],
    ['10h', local(2026, 10, 22, 10)],
    ['08/23/2026 9:05 pm', local(2026, 7, 23, 21, 5)],
    ['23.8.2026', local(2026, 7, 23)],
    ['20260823T120005', local(2026, 7, 23, 12, 0, 5)],
    ['20260823', local(2026, 7, 23)],
    ['2026-08-23_12:00', local(2026, 7, 23, 12)],
    ['Aug 23 12:00 UTC', Date.UTC(2026, 7, 23, 12)],
  ] as const)
    t.equal(momentText(parseMoment(text, NOW)), momentText(time), text);
  for (const text of [
    '',
    'now and then',
    '25:00',
    '12x',
    '2019-03-22 nonsense',
    '3',
    '5xyz07',
    '-',
    '13pm',
    '2026-02-30',
    'Aug 40',
    '10:15 and more',
  ])
    t.throws(() => parseMoment(text, NOW), { message: `parse_time ${text}: unknown string format` }, text);
  t.end();
});

t.test('our own commands read any length of time as an age', async (t) => {
  for (const [text, seconds] of Object.entries({
    '1s': 1,
    '30m': 1800,
    '-30m': 1800,
    '30M': 1800,
    '23h': 82_800,
    '1h30m': 5400,
  }))
    t.equal(NOW.getTime() - parseTimeOrAge(text, NOW), seconds * 1000, text);
  for (const text of ['14:30', '14h30', '2pm', '3 mar', '3 sep', '1Y', '2d', 'yesterday'])
    t.equal(parseTimeOrAge(text, NOW), parseMoment(text, NOW), text);
});

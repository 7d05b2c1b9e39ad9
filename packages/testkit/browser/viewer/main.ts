/** The script of a picture. `picture()` embeds it after the record. */
import type { RunRecord } from '../../src/trace/run-record.js';
import { focusOn } from './focus.js';
import { headline } from './headline.js';
import { Viewer } from './viewer.js';

const record: RunRecord = JSON.parse(document.getElementById('record')?.textContent ?? '');
const focus = record.violation && focusOn(record, record.violation);
document.title = record.title;
document.body.append(headline(record, focus), new Viewer(record, focus).element);

/* Makes the sound and the tab's title from the lines under the header (hub/web/alerts.c), and keeps
   those lines up to date when shell/live.js says so. It also runs on the sign-in page, so a locked PC goes on sounding. */
"use strict";

const FAILURES_TO_TELL = 3, SOUND_START_MS = 500;
/* For each kind of alert: the notes in Hz, the seconds of each, and the milliseconds until they
 * repeat. */
const TUNES = {
  alarm: {notes: [880, 660, 880, 660, 880, 660], step: 0.25, wave: "square", again: 3000},
  call: {notes: [784, 622], step: 0.45, wave: "triangle", again: 15000},
  confirm: {notes: [660, 880], step: 0.25, wave: "triangle", again: 60000},
  urgent: {notes: [523, 659, 784], step: 0.25, wave: "triangle", again: 180000},
};
const alerts = document.getElementById("alerts");
const silence = document.getElementById("silence");
const soundButton = document.getElementById("sound");
const plainTitle = document.title;
let shownAlerts = alerts.innerHTML, failures = 0, isMuted = false, isRinging = false;
let sound = null, soundTimer = 0;

/* Whether the hub has stopped serving this page, because the hub crashed while building it
 * (hub/web/routes/paused.h). */
const isPaused = () => Boolean(document.getElementById("paused"));
const alertLines = () => [...alerts.children];

function showState() {
  const titles = [...new Set(alertLines().map(line => line.dataset.title))];
  /* Chromium's Memory Saver spares a tab whose title changes in the background. The time also shows
     since when a tab has been asleep. */
  const title = plainTitle + (document.hidden ? " · " + new Date().toTimeString().slice(0, 5) : "");
  document.title = titles.length ? "⚠ " + titles.join(" · ") + " | " + title : title;
  /* Hide an alert that links to the page that is already open, unless that page is paused. */
  for (const line of alertLines()) {
    line.hidden = !isPaused() && line.firstChild.getAttribute("href").startsWith(root + "/ledger/") &&
      location.pathname.startsWith(line.firstChild.pathname);
  }
  const why = failures >= FAILURES_TO_TELL ? "offline"
    : "unwatched" in alerts.dataset ? "unwatched" : isMuted ? "muted" : "";
  if (soundButton) {
    soundButton.hidden = false;
    soundButton.lastChild.textContent = soundButton.dataset[isMuted ? "off" : "on"];
  }
  silence.hidden = !why;
  if (silence.className !== why) silence.textContent = why && silence.dataset[why];
  silence.className = why;
}

/* ---- sound ---- */

/* An iPhone's silent switch mutes every kind of audio session but "playback". That kind stops other
   apps' music, so the page has it only while it rings. */
function setSession(type) {
  if (navigator.audioSession) navigator.audioSession.type = type;
}

/* Starts the audio. A browser allows sound only after a click or key press on this site, and until
 * then resume() never resolves. */
async function startSound() {
  clearTimeout(soundTimer);
  sound = sound || new AudioContext();
  await Promise.race([sound.resume(), new Promise(end => setTimeout(end, SOUND_START_MS))]);
  isMuted = sound.state !== "running";
  showState();
  if (!isMuted) soundTimer = setTimeout(() => sound.suspend().then(() => isRinging || setSession("auto")), 2500);
  return !isMuted;
}

function play({notes, step, wave}) {
  const start = sound.currentTime;
  const tone = new OscillatorNode(sound, {type: wave});
  notes.forEach((note, i) => tone.frequency.setValueAtTime(note, start + i * step));
  tone.connect(new GainNode(sound, {gain: wave === "square" ? 0.25 : 0.6})).connect(sound.destination);
  tone.start();
  tone.stop(start + notes.length * step);
}

/* All tabs share the record of what was played, so that one of them sounds and not each. Returns the
   most pressing kind that has something new or is due again. */
function findDue() {
  for (const [kind, tune] of Object.entries(TUNES)) {
    const marks = alertLines().filter(line => line.classList.contains(kind))
      .flatMap(line => line.dataset.marks.split(" "));
    const last = JSON.parse(browserStorage.getItem("yizhan.rang." + kind)) || {at: 0, marks: []};
    const isNew = marks.some(mark => !last.marks.includes(mark));
    if (isNew || (marks.length && Math.abs(Date.now() - last.at) >= tune.again)) return {kind, marks};
  }
  return null;
}

async function ring() {
  if (isRinging || !findDue()) return;
  isRinging = true;
  try {
    setSession("playback");
    const due = await startSound() && findDue();
    if (due) {
      browserStorage.setItem("yizhan.rang." + due.kind, JSON.stringify({at: Date.now(), marks: due.marks}));
      play(TUNES[due.kind]);
    }
  } finally {
    isRinging = false;
  }
}

for (const kind of ["click", "keydown", "touchend"]) {
  addEventListener(kind, () => isMuted && startSound().then(ring), true);
}

/* ---- asking the hub ---- */

/* Replaces the shown alerts with `fresh`, the alerts element of the hub's response. Throws if
 * `fresh` is null. */
function takeAlerts(fresh) {
  alerts.toggleAttribute("data-unwatched", "unwatched" in fresh.dataset);
  if (fresh.innerHTML !== shownAlerts) alerts.innerHTML = shownAlerts = fresh.innerHTML;
  failures = 0;
  showState();
}

/* Fetches the alerts from the hub. While the hub cannot be reached, the alerts already shown stay
 * and go on sounding. */
async function checkAlerts() {
  try {
    takeAlerts(parse(await askHub(root + "/alerts?lang=" + lang)).getElementById("alerts"));
  } catch {
    failures++;
    showState();
  }
}

document.addEventListener("visibilitychange", showState);
/* Edge and Chrome freeze idle tabs, but spare those that hold a lock. */
if (navigator.locks) navigator.locks.request("yizhan-alerts", {mode: "shared"}, () => new Promise(() => {}));

showState();
startSound();

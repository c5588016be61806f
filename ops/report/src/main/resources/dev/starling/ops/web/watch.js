'use strict';
// Shows what /events sends once a second. Names of data, classes and nodes are set as text only.
(() => {
  const query = location.search;
  const $ = (selector) => document.querySelector(selector);
  const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();
  const make = (tag, text, className) => {
    const element = document.createElement(tag);
    if (text !== undefined) element.textContent = text;
    if (className) element.className = className;
    return element;
  };
  const show = (selector, isShown) => { $(selector).hidden = !isShown; };
  const isNumber = (value) => typeof value === 'number' && Number.isFinite(value);
  const last = (values) => {
    for (let i = (values || []).length - 1; i >= 0; i--) if (values[i] !== null) return values[i];
    return null;
  };

  // Figures as people read them.
  const round = (value, digits) => !isNumber(value) ? '–'
    : value.toLocaleString('en', {maximumSignificantDigits: digits || 3});
  const count = (value) => isNumber(value) ? Math.round(value).toLocaleString('en') : '–';
  const percent = (value) => isNumber(value) ? (100 * value).toFixed(1) + ' %' : '–';
  const clock = (seconds) => {
    const whole = Math.floor(seconds), two = (n) => String(n).padStart(2, '0');
    if (seconds < 10 && seconds !== whole) return seconds.toFixed(1) + ' s';
    const hours = Math.floor(whole / 3600);
    return (hours ? hours + ':' + two(Math.floor(whole / 60) % 60) : Math.floor(whole / 60)) + ':' + two(whole % 60);
  };
  const bytes = (value) => {
    const units = ['B', 'kB', 'MB', 'GB', 'TB'];
    let unit = 0;
    while (value >= 1000 && unit < units.length - 1) { value /= 1000; unit++; }
    return round(value) + ' ' + units[unit];
  };

  // Curves: a band from the worst to the best learner, or two lines.
  const charts = {
    accuracy: {title: 'Accuracy', spread: 'accuracy', best: 'max', worst: 'min', format: percent},
    loss: {title: 'Loss', spread: 'loss', best: 'min', worst: 'max', format: round},
    staleness: {title: 'Staleness, in updates', lines: [['staleness', 'measured'], ['law', 'predicted']], format: round},
    bytes: {title: 'Gossip traffic', lines: [['bytes', 'total']], format: bytes},
  };
  const drawn = {};

  function pen(label, name, width, format, dash) {
    return {label, stroke: colour(name), width, dash, spanGaps: true, points: {show: false},
      value: (plot, value) => value === null ? '–' : format(value)};
  }

  function newChart(key, box) {
    const {title, spread, best, lines, format} = charts[key];
    const axis = {stroke: colour('--quiet'), grid: {stroke: colour('--line'), width: 1}, ticks: {show: false}};
    const series = spread
      ? [pen('best', '--first', 1, format), pen('median', '--first', 2.5, format), pen('worst', '--first', 1, format, [4, 3])]
      : [pen(lines[0][1], '--first', 2, format), ...lines.slice(1).map((line) => pen(line[1], '--second', 2, format, [6, 4]))];
    const moments = (plot, values) => values.map((value) => plot.scales.x.max < 60 ? round(value) + ' s' : clock(value));
    const time = (plot, value) => value === null ? '–' : clock(value);
    return new uPlot({
      title, width: box.clientWidth, height: 230, scales: {x: {time: false}},
      series: [{label: 'time', value: time}, ...series],
      bands: spread ? [{series: best === 'max' ? [1, 3] : [3, 1], fill: `rgba(${colour('--heat')}, .18)`}] : [],
      axes: [{...axis, size: 30, values: moments},
        {...axis, size: 64, values: (plot, values) => values.map((value) => format(value))}],
    }, undefined, box);
  }

  function drawCharts(curves) {
    for (const [key, {spread, best, worst, lines}] of Object.entries(charts)) {
      const parts = spread ? curves[spread] && [curves[spread][best], curves[spread].median, curves[spread][worst]]
        : lines.map((line) => curves[line[0]]);
      if (!parts || curves.seconds.length < 2 || last(parts[0]) === null) continue;
      if (!drawn[key]) {
        const box = make('div', undefined, 'chart');
        box.dataset.chart = key;
        $('#charts').append(box);
        drawn[key] = newChart(key, box);
      }
      drawn[key].setData([curves.seconds, ...parts]);
    }
  }

  function forgetCharts() {
    for (const key of Object.keys(drawn)) { drawn[key].destroy(); delete drawn[key]; }
    $('#charts').replaceChildren();
  }

  function drawTiles(state) {
    const {curves} = state, tiles = [];
    const of = (spread, part) => spread && last(spread[part]);
    if (curves.accuracy) {
      tiles.push(['Validation accuracy, median', percent(of(curves.accuracy, 'median')), 'worst learner ' + percent(of(curves.accuracy, 'min'))]);
    } else if (curves.loss) {
      tiles.push(['Loss, median', round(of(curves.loss, 'median')), 'worst learner ' + round(of(curves.loss, 'max'))]);
    }
    if (curves.seconds.length) {
      tiles.push(['Updates per learner', count(last(curves.updates)), 'after ' + clock(last(curves.seconds))]);
    }
    if (last(curves.staleness) !== null) {
      const law = last(curves.law);
      tiles.push(['Staleness', round(last(curves.staleness)), law === null ? 'updates' : 'predicted ' + round(law)]);
    }
    if (last(curves.bytes) !== null) tiles.push(['Gossip traffic', bytes(last(curves.bytes)), 'total']);
    if (isNumber(state.there)) {
      tiles.push(['Learners', count(state.there), state.diverged ? count(state.diverged) + ' diverged' : 'none diverged']);
    }
    $('#tiles').replaceChildren(...tiles.map(([name, value, more]) => {
      const tile = make('div', undefined, 'tile');
      tile.append(make('span', name, 'small'), make('b', value), make('span', more, 'small'));
      return tile;
    }));
  }

  let split = null;
  const learnerName = (i) => split && split.sites ? `${i} (${split.sites[i]})` : i;
  const behindText = ({what, learner, why}) => learner === undefined ? `${what}: ${why}` : `${what}: learner ${learnerName(learner)} – ${why}`;
  const fill = (selector, lines) => {
    show(selector, lines.length > 0);
    $(selector + ' ul').replaceChildren(...lines.map((line) => make('li', line)));
  };

  function drawNodes(nodes) {
    // The node of a run without a cluster is called so, and has nothing to tell beside the run.
    show('#nodes', nodes.some((node) => node.name !== 'alone'));
    $('#nodes > div').replaceChildren(...nodes.map((node) => {
      const card = make('div', undefined, node.isWell ? 'node' : 'node unwell');
      card.append(make('strong', node.name), make('div', node.state, 'small'));
      if (isNumber(node.learners)) {
        card.append(make('div', `${count(node.learners)} learners, ${round(node.updateRate)} updates/s, ${round(node.pushRate)} models/s`, 'small'));
        for (const each of node.behind) card.append(make('div', behindText(each), 'small'));
      }
      return card;
    }));
  }

  /** Prepares a canvas for sharp lines; returns its context. */
  function sized(canvas, height) {
    const scale = devicePixelRatio || 1, width = canvas.clientWidth;
    canvas.style.height = height + 'px';
    canvas.width = width * scale;
    canvas.height = height * scale;
    const pen2d = canvas.getContext('2d');
    pen2d.scale(scale, scale);
    return pen2d;
  }

  const map = {cell: 1, columns: 1, staleness: []};
  function drawLearners(state) {
    const staleness = state.staleness || [];
    show('#learners', staleness.length > 1);
    if (staleness.length < 2) return;
    const canvas = $('#learners canvas'), width = canvas.clientWidth;
    map.cell = staleness.length > 1000 ? 8 : staleness.length > 200 ? 14 : 26;
    map.columns = Math.max(1, Math.floor(width / map.cell));
    map.staleness = staleness;
    const pen2d = sized(canvas, Math.ceil(staleness.length / map.columns) * map.cell);
    const known = staleness.filter(isNumber), most = Math.max(...known), least = Math.min(...known);
    const shade = (value) => !isNumber(value) ? 0 : most > least ? .15 + .85 * (value - least) / (most - least) : .5;
    const named = new Set(state.behind.map((each) => each.learner));
    staleness.forEach((value, i) => {
      const x = i % map.columns * map.cell, y = Math.floor(i / map.columns) * map.cell;
      pen2d.fillStyle = `rgba(${colour.heat}, ${shade(value)})`;
      pen2d.fillRect(x + 1, y + 1, map.cell - 2, map.cell - 2);
      if (named.has(i)) {
        pen2d.strokeStyle = colour.second;
        pen2d.lineWidth = 2;
        pen2d.strokeRect(x + 1, y + 1, map.cell - 2, map.cell - 2);
      }
    });
  }

  const readColours = () => { colour.heat = colour('--heat'); colour.second = colour('--second'); };

  $('#learners canvas').addEventListener('pointermove', (event) => {
    const i = Math.floor(event.offsetY / map.cell) * map.columns + Math.floor(event.offsetX / map.cell);
    if (i < map.staleness.length) {
      $('#learners .hint').textContent = `learner ${learnerName(i)}: ${round(map.staleness[i])} updates behind the others`;
    }
  });

  const ROW = 17.6; // 1.1rem, as the names beside it
  function drawSplit() {
    if (!split || !split.samples.length) return;
    show('#split', true);
    $('#split ol').replaceChildren(...split.classes.map((name) => make('li', name)));
    const canvas = $('#split canvas'), pen2d = sized(canvas, split.classes.length * ROW);
    const wide = Math.min(40, canvas.clientWidth / split.samples.length);
    const most = split.samples.reduce((top, row) => Math.max(top, ...row), 1);
    split.samples.forEach((row, i) => row.forEach((samples, k) => {
      pen2d.fillStyle = `rgba(${colour.heat}, ${samples ? .08 + .92 * samples / most : .03})`;
      pen2d.fillRect(i * wide, k * ROW, wide > 4 ? wide - 1 : wide, ROW - 1);
    }));
  }
  $('#split canvas').addEventListener('pointermove', (event) => {
    const wide = Math.min(40, event.target.clientWidth / split.samples.length);
    const i = Math.floor(event.offsetX / wide), k = Math.floor(event.offsetY / ROW);
    if (i < split.samples.length && k < split.classes.length) {
      $('#split .hint').textContent = `learner ${learnerName(i)}: ${count(split.samples[i][k])} samples of ${split.classes[k]}`;
    }
  });
  async function loadSplit() {
    const answer = await fetch('split' + query);
    if (answer.ok) { split = await answer.json(); drawSplit(); }
  }

  let state = null, shownRun = null, offered = '';
  function draw() {
    const run = JSON.stringify([state.name, state.about]); // a cluster has one run after another
    if (shownRun !== run) {
      shownRun = run;
      split = null;
      forgetCharts();
    }
    if (state.hasSplit && !split) { split = {classes: [], samples: []}; loadSplit(); }
    document.title = `${state.phase} – ${state.name}`;
    $('#title').textContent = state.name;
    $('#about').textContent = [state.learners && count(state.learners) + (state.learners === 1 ? ' learner' : ' learners'), ...state.about].filter(Boolean).join(' · ');
    const isUnderWay = isNumber(state.done) && state.done > 0;
    $('#phase').textContent = state.phase + (isUnderWay ? `, ${Math.floor(100 * state.done)} % done` : '');
    $('#phase').className = '';
    show('#done', isUnderWay || state.isTraining);
    // Without a value the bar is indeterminate, as the end is before a plateau.
    if (isUnderWay) $('#done').value = state.done;
    else $('#done').removeAttribute('value');
    show('#stop', state.stop !== '');
    $('#stop').textContent = state.stop;
    if (offered !== JSON.stringify(state.files)) {
      offered = JSON.stringify(state.files);
      $('#files').replaceChildren(...state.files.map((file) => {
        const link = make('a', file.what);
        link.href = 'files/' + encodeURIComponent(file.name) + query;
        if (file.name.endsWith('.html')) link.target = '_blank'; else link.download = file.name;
        return link;
      }));
    }
    show('#notice', state.notice !== '');
    $('#notice').textContent = 'Overfitting: ' + state.notice;
    drawTiles(state);
    fill('#behind', (state.behind || []).map(behindText));
    drawCharts(state.curves);
    drawNodes(state.nodes || []);
    drawLearners(state);
    fill('#events', state.events.map((event) => (isNumber(event.seconds) ? clock(event.seconds) + '  ' : '') + event.text));
    show('#results', state.results !== '');
    $('#results pre').textContent = state.results;
  }

  $('#stop').addEventListener('click', async () => {
    $('#stop').disabled = true;
    const answer = await fetch('stop' + query, {method: 'POST'});
    if (!answer.ok) $('#phase').textContent = await answer.text();
    $('#stop').disabled = false;
  });

  function redraw() {
    readColours();
    forgetCharts();
    if (state) draw();
    drawSplit();
  }
  let width = innerWidth;
  addEventListener('resize', () => { if (width !== innerWidth) { width = innerWidth; redraw(); } });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);

  readColours();
  const source = new EventSource('events' + query);
  source.onmessage = (event) => { state = JSON.parse(event.data); draw(); };
  source.onerror = () => {
    $('#phase').className = 'lost';
    $('#phase').textContent = state ? 'Starling has exited or is unreachable; showing the last known state'
      : 'No data: Starling has exited, or the URL is incomplete';
    show('#stop', false);
  };
})();

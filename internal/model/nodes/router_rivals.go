package nodes

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/connection"
)

// An exit at the moment of a loss may be a coincidence. These are the signs that another router wrote the log.

var (
	nameWord = textutil.LazyRegexp(`[a-z]+|[1-9]\d*`)
	// routerWords tell no router from another.
	routerWords = strings.Fields(`ziti openziti edge router er rtr gateway gw quickstart pod log logs`)
)

// distinctiveWords returns the words and numbers in a name that may tell a router from others.
func distinctiveWords(name string) []string {
	words := nameWord().FindAllString(strings.ToLower(name), -1)
	return generic.Filter(words, func(word string) bool { return !slices.Contains(routerWords, word) })
}

// isNamedAfterAnother reports whether the pod, host or file of n has the name of a router other than the one with an ID
// and a name, or reads like one: er-east is not er-west. name is "" if it is unknown.
func (n *Node) isNamedAfterAnother(id, name string, named map[string]string) bool {
	theirs := distinctiveWords(name)
	isTheirs := func(word string) bool { return slices.Contains(theirs, word) }
	return slices.ContainsFunc([]string{hostOrFile(n.lastStream()), fileName(n)}, func(own string) bool {
		own = diagnosis.ShortName(own)
		if router := named[own]; router != "" {
			return router != id
		}

		words := distinctiveWords(own)
		readsLikeRouter := diagnosis.SaysRole(own, diagnosis.Router) || own == deployment(n.lastStream())
		isOwn := func(word string) bool { return slices.Contains(words, word) }
		hasAllTheirs := len(theirs) > 0 && generic.Every(theirs, isOwn)
		return name != "" && readsLikeRouter && !hasAllTheirs && !generic.Every(words, isTheirs)
	})
}

// mayBeAnother reports whether the controllers were also without another router as the log of n ended, so that they
// would not have logged its exit. One that has a log of its own does not count.
func (r *routerExits) mayBeAnother(n *Node, id string) bool {
	end := n.lastStream().Last.Add(-n.Offset)
	joined := map[string]time.Time{}
	for _, j := range r.joins {
		if j.at.Before(end) && j.at.After(joined[j.router]) {
			joined[j.router] = j.at
		}
	}

	var connected time.Time
	if last, found := n.lastControlEvent(); found && last.State == connection.Up {
		connected = last.Time.Add(-n.Offset)
	}

	lastLoss := map[string]time.Time{}
	for _, l := range r.losses {
		if l.router != id && l.at.Sub(end) <= event.Simultaneous {
			lastLoss[l.router] = l.at
		}
	}
	for router, at := range lastLoss {
		hasLog := r.byID[router] != nil ||
			slices.ContainsFunc(simultaneous(r.exits, at), func(e routerExit) bool { return e.writer != n })
		if !hasLog && at.After(joined[router]) && at.After(connected) {
			return true
		}
	}
	return false
}

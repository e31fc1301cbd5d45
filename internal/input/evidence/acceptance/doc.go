// Package acceptance tests package evidence through the whole analysis. Beside that package's internal tests, these
// would make Go compile most of zlog a second time.
package acceptance
